import type { FactsView } from '../../engine/insight.ts';
import { cephFacts, type UnreportedValue } from '../../sources/ceph/facts.ts';
import { haproxyFacts } from '../../sources/haproxy/facts.ts';
import { switchFacts } from '../../sources/switch/facts.ts';
import { reportsSupplies } from '../redundancy/services/switches.ts';

interface UnreportedOfTarget extends UnreportedValue {
  readonly source: string;
  readonly target: string;
}

/** Data that a target could report, but does not with its current settings. */
export const listUnreported = (facts: FactsView): readonly UnreportedOfTarget[] => [
  ...facts
    .of(cephFacts)
    .flatMap(({ facts: { unreported: values = [] }, target }) =>
      values.map((value) => ({ source: 'ceph', target, ...value })),
    ),
  ...facts
    .of(switchFacts)
    .filter((target) => !reportsSupplies(target.facts))
    .map(({ target }) => ({ source: 'switch', target, ...unreportedSupplies })),
  ...facts
    .of(haproxyFacts)
    .filter(({ facts: { frontends = [] } }) => frontends.some(({ isOpen }) => isOpen === undefined))
    .map(({ target }) => ({ source: 'haproxy', target, ...unreportedFrontends })),
  ...facts
    .of(haproxyFacts)
    .flatMap(({ facts: { unreadCertificates: files = [] }, target }) =>
      files === 'all' || files.length > 0 ? { source: 'haproxy', target, ...unreportedCertificates(files) } : [],
    ),
];

const unreportedSupplies: UnreportedValue = {
  subject: 'power_supplies',
  what: 'the state of its power supplies',
  metrics: ['ciscoEnvMonSupplyState', 'switch_part_healthy'],
  remedy: 'allow its SNMP user to read all tables that docs/systems/switch.md lists, if the switch has them',
};

const unreportedFrontends: UnreportedValue = {
  subject: 'stopped_frontends',
  what: 'disabled frontends, failed reloads, old workers and silent agents',
  metrics: ['haproxy_frontend_status', 'haproxy_failed_reloads', 'haproxy_old_workers'],
  remedy: 'configure `socket` or `address`, so that rackwatch reads the stats socket instead of the metrics URL',
};

function unreportedCertificates(files: readonly string[] | 'all'): UnreportedValue {
  const common = { subject: 'certificates', metrics: ['haproxy_certificate_expiry_timestamp_seconds'] };
  if (files === 'all')
    return {
      ...common,
      what: 'the expiry of its certificates',
      remedy: 'let rackwatch read a `stats socket` with `level operator`',
    };
  return {
    ...common,
    what: `the expiry of the certificate "${files[0]}"${files.length > 1 ? ` and ${files.length - 1} more` : ''}`,
    remedy: 'see the limits under "Certificates" in docs/systems/haproxy.md',
  };
}
