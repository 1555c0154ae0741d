import type { FactsView } from '../engine/insight.ts';
import { hostsNotVerified } from './not-verified/hosts.ts';
import type { NotVerified } from './not-verified/item.ts';
import { ovnNotVerified } from './not-verified/ovn.ts';
import { cephNotVerified, instancesNotVerified, routingNotVerified } from './not-verified/sources.ts';

const listers: readonly ((facts: FactsView) => readonly NotVerified[])[] = [
  hostsNotVerified,
  instancesNotVerified,
  cephNotVerified,
  ovnNotVerified,
  routingNotVerified,
];

export const listNotVerified = (facts: FactsView): readonly NotVerified[] => listers.flatMap((list) => list(facts));
