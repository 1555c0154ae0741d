import type { FactsView } from '../../../engine/insight.ts';
import { type OvnFacts, ovnFacts } from '../../../sources/ovn/facts.ts';
import { listDatabases } from '../../network/ovn-voters.ts';
import type { NotVerified } from './item.ts';

/** The parts of OVN that cannot be checked with this configuration, or because Incus is used. */
export function ovnNotVerified(facts: FactsView): readonly NotVerified[] {
  const targets = facts.of(ovnFacts).flatMap((target) => (target.up ? [target.facts] : []));
  const watchedControllers = new Set(targets.flatMap(({ vswitch }) => (vswitch?.controller ? [vswitch.member] : [])));
  return targets
    .flatMap((ovn) => [
      ...listUnknownMembers(ovn),
      ...listUnreadTunnels(ovn, targets),
      ...(isUsedByIncus(ovn) ? listIdleDaemons(ovn, watchedControllers) : []),
    ])
    .map((item) => ({ source: 'ovn', ...item }));
}

const listUnknownMembers = (ovn: Partial<OvnFacts>) =>
  listDatabases(ovn)
    .filter(({ members, servers }) => !members && servers.some(({ model }) => model === 'clustered'))
    .map(({ db }) => ({
      subject: `the members of the ${db} cluster`,
      reason:
        'only a control socket lists them, so the majority is that of the configured servers, without dead members',
      remedy: `set unixctl.${db} on a host with a server of this database`,
      input: 'raft-members' as const,
    }));

/** BFD shows the state of a tunnel at both ends, so a tunnel is only unread between two members that are not read. */
function listUnreadTunnels({ chassis = [] }: Partial<OvnFacts>, targets: readonly Partial<OvnFacts>[]) {
  const read = new Set(targets.flatMap(({ tunnels = [] }) => tunnels.map(({ member }) => member)));
  const unread = new Set(
    chassis.flatMap(({ chassis: name, member, stale }) => (stale || read.has(member) ? [] : member || name)),
  );
  if (unread.size < 2) return [];
  return [
    {
      subject: `the tunnels between ${[...unread].sort().join(', ')}`,
      reason: 'only Open vSwitch on these members reports their state',
      remedy: 'add these members to `vswitches`',
      input: 'tunnels' as const,
    },
  ];
}

const isUsedByIncus = ({ gateways = [], networks = [], ports = [] }: Partial<OvnFacts>): boolean =>
  [networks, gateways, ports].some((list) => list.some(({ network }) => network.startsWith('incus-')));

/** Daemons whose failure only shows when a change does not arrive, or not at all without the northbound database. */
function listIdleDaemons({ chassis = [], databases = [], northd }: Partial<OvnFacts>, watched: ReadonlySet<string>) {
  const members = chassis.map(({ member }) => member).filter((member) => member !== '' && !watched.has(member));
  const reason = 'Incus never increments nb_cfg';
  if (databases.length < 2) {
    const subject = 'whether ovn-northd and ovn-controller process changes';
    const remedy = 'configure both northbound and southbound, so that rackwatch can compare them';
    return [{ subject, reason, remedy, input: 'ovn-databases' as const }];
  }
  const idleNorthd = {
    subject: 'whether an ovn-northd runs while no network changes',
    reason: `${reason}, so a failure only shows when a network, port or load balancer does not arrive`,
    remedy: 'set unixctl.northd on a host with an ovn-northd',
    input: 'ovn-northd' as const,
  };
  const idleControllers = {
    subject: `whether ovn-controller hangs on ${members.toSorted().join(', ')}`,
    reason: `${reason}, so a failure only shows when an instance starts on the member`,
    remedy: 'set `controller` in `vswitches`, which only works for the host of rackwatch',
    input: 'ovn-controller' as const,
  };
  return [...(northd ? [] : [idleNorthd]), ...(members.length > 0 ? [idleControllers] : [])];
}
