import { completeList } from '../../model/known-list.ts';
import { frrFacts } from '../../sources/frr/facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import type { CheckInput } from './check.ts';

/** False only on evidence that a fault cannot occur in this cluster. A list that was not read is no evidence. */
export type Applies = (input: CheckInput) => boolean;

export const withSeveralServers: Applies = ({ facts, remembered }) =>
  (completeList(facts, lxdFacts, 'members')?.length ?? new Set(remembered?.('member')).size) !== 1;

export const withZfs: Applies = ({ facts }) =>
  completeList(facts, lxdFacts, 'pools')?.some(({ driver }) => driver === 'zfs') ?? true;

export const withVirtualMachines: Applies = ({ facts }) =>
  completeList(facts, lxdFacts, 'instances')?.some(({ kind }) => kind === 'virtual-machine') ?? true;

export const withBfd: Applies = ({ facts }) => completeList(facts, frrFacts, 'bfdSessions')?.length !== 0;

export const withVrrp: Applies = ({ facts }) => completeList(facts, frrFacts, 'vrrp')?.length !== 0;

/** For faults of Prometheus and Alertmanager themselves. */
export const withPrometheus: Applies = ({ setup }) => setup?.isScraped() ?? true;
