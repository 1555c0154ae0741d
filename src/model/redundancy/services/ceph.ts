import { merge } from '../../../engine/merge.ts';
import type { CephFacts, CephMonitorFacts, CephOsdFacts } from '../../../sources/ceph/facts.ts';
import { cephFacts } from '../../../sources/ceph/facts.ts';
import { knownList } from '../../known-list.ts';
import { isFresh, isOsdUp } from '../../storage/ceph-layout.ts';
import type { Thing } from '../../things.ts';
import { thingOf } from '../../things.ts';
import type { Host } from '../survival/hosts.ts';
import type { Service, ServiceKind, Survey, Unit } from './service.ts';
import { majorityOf } from './service.ts';

type Ceph = Partial<CephFacts>;

/** `member` is Ceph's host name, unless it was matched to a member. The host can also be an instance on that member. */
function locateDaemon(
  { locate }: Survey,
  daemon: { member: string; host?: string | undefined; address?: string | undefined },
): Host {
  const { address, member, host = member } = daemon;
  const byHost = locate({ name: host, address });
  if (byHost.instance?.member === member) return byHost;
  return merge(host === member ? byHost : locate({ name: member, address }), { isMachine: member !== '' });
}

export interface OsdUnit extends Unit {
  readonly osd: CephOsdFacts;
  readonly thing: Thing;
}

export const listOsds = (survey: Survey): readonly OsdUnit[] =>
  (knownList(survey.facts, cephFacts, 'osds') ?? []).map((osd) => {
    const thing = thingOf('osd', osd.id);
    return { osd, name: thing.id, thing, host: locateDaemon(survey, osd), works: isOsdUp(osd) };
  });

const monitors: ServiceKind = {
  component: 'ceph_mon',
  resource: 'ceph_quorum',
  condition: {
    kind: 'quorum',
    services: 'Ceph clusters',
    units: 'monitors',
    check: 'CephQuorumLost',
    isNeededToStart: true,
  },
  hasOnePerHost: true,
};
const managers: ServiceKind = {
  component: 'ceph_mgr',
  condition: { kind: 'storage', services: 'Ceph clusters', units: 'managers', check: 'CephSilent' },
  hasOnePerHost: true,
};
const filesystems: ServiceKind = {
  component: 'ceph_mds',
  condition: {
    kind: 'storage',
    services: 'file systems',
    units: 'MDS daemons',
    check: 'CephFilesystemDown',
    isNeededToStart: true,
  },
  hasOnePerHost: true,
};

type ToUnit = (
  kind: 'mon' | 'mgr' | 'mds',
  daemon: { name: string; member: string },
  works: boolean | undefined,
) => Unit;

/** The monitors, the managers, and the MDS daemons of each file system. */
export const listCephDaemons = (survey: Survey): readonly Service[] =>
  survey.facts.of(cephFacts).flatMap(({ facts: ceph, up }) => {
    // Managers and MDS daemons report no address, but usually share their host with a monitor or an OSD.
    const addresses = new Map(
      [...(ceph.osds ?? []), ...monitorsOf(ceph)].map(({ address, member }) => [member, address]),
    );
    const toUnit: ToUnit = (kind, { member, name }, works) => {
      const thing = thingOf(kind, name);
      return { name: thing.id, thing, works, host: locateDaemon(survey, { member, address: addresses.get(member) }) };
    };
    const services = [toQuorum(ceph, toUnit), toManagers(ceph, toUnit), ...listFilesystems(ceph, toUnit)];
    // Without a `subject`, a service is not a preflight condition. Stale data must not be used to approve a reboot.
    return up && isFresh(ceph) ? services : services.map(({ subject: _, ...service }) => service);
  });

/**
 * Returns the monitors that the cluster lists, or the configured monitors until that list is known. A configured
 * monitor that is missing from the list is omitted, because it was removed or has another name.
 */
export function monitorsOf({ mons }: Partial<CephFacts>): readonly CephMonitorFacts[] {
  const all = mons?.mons ?? [];
  const listed = all.filter(({ inQuorum }) => inQuorum !== undefined);
  return listed.length > 0 ? listed : all;
}

/** While the quorum is unknown, a monitor works if it responds. If nothing responds, rackwatch may be disconnected. */
function toQuorum(ceph: Ceph, toUnit: ToUnit): Service {
  const all = monitorsOf(ceph);
  const hasAnswer =
    ceph.managers?.some(({ state }) => state !== 'unavailable') || ceph.mons?.mons.some(({ reachable }) => reachable);
  const isUnknown = all.some(({ inQuorum, reachable }) => inQuorum === undefined && reachable === undefined);
  return {
    of: monitors,
    subject: { title: 'Ceph', thing: thingOf('ceph', 'quorum') },
    units: all.map((mon) => ({
      ...toUnit('mon', mon, !mon.isDown && (mon.inQuorum ?? mon.reachable)),
      isUnproven: mon.inQuorum === undefined,
      isReachable: mon.reachable,
    })),
    minimum: ceph.mons?.majority ?? majorityOf(all.length),
    isUncounted: all.length === 0 || isUnknown || !hasAnswer,
  };
}

/** Ceph does not list a manager or an MDS that is down, so the failure of any server can explain its absence. */
const causesOfUnlisted = (kind: 'manager' | 'mds') => [thingOf('server'), thingOf('missing', 'ceph', 'cluster', kind)];

/**
 * The managers that the cluster lists or, without that list, the configured ones. A silent manager only counts as
 * failed if the cluster's data is fresh, because a standby can refuse connections, as can an active manager that is
 * waiting for storage.
 */
function toManagers(ceph: Ceph, toUnit: ToUnit): Service {
  const listed = isFresh(ceph) ? (ceph.mgrs ?? []).map((mgr) => toUnit('mgr', mgr, mgr.active !== undefined)) : [];
  const configured = (ceph.managers ?? []).map(({ manager: name, state }) => ({
    name,
    host: { name },
    works: state !== 'unavailable',
    isUnproven: true,
  }));
  const [running = 0, answering = 0] = [listed, configured].map((units) => units.filter(({ works }) => works).length);
  const isKnown = running > 0 || answering === configured.length || (answering > 0 && isFresh(ceph));
  return {
    of: managers,
    subject: { title: 'Ceph', thing: thingOf('ceph', 'managers') },
    units: running > 0 ? listed : configured,
    expected: Math.max(configured.length, running),
    isUncounted: configured.length === 0 || !isKnown,
    needs: causesOfUnlisted('manager'),
  };
}

/**
 * A standby MDS can take over any one rank of any file system. A standby is only expected if one exists or Ceph
 * requires one (`standby_count_wanted`), because a single MDS can be intentional.
 */
function listFilesystems(ceph: Ceph, toUnit: ToUnit): readonly Service[] {
  const { filesystems: names = [], health, mdss = [], rankCounts } = ceph;
  if (!isFresh(ceph)) return [];
  const lacksStandby = health?.checks.some(({ name }) => name === 'MDS_INSUFFICIENT_STANDBY');
  const ranksOf = (name: string) =>
    Math.max(
      rankCounts?.get(name) ?? 1,
      ...mdss.flatMap(({ filesystem, rank = 0 }) => (filesystem === name ? rank + 1 : [])),
    );
  const toService = (title: string, served: readonly string[]): Service => {
    const name = served.join('+');
    const thing = thingOf('filesystem', name);
    const daemons = mdss.filter(({ filesystem, rank }) =>
      filesystem === undefined ? rank === undefined : served.includes(filesystem),
    );
    const minimum = served.reduce((sum, filesystem) => sum + ranksOf(filesystem), 0);
    return {
      of: filesystems,
      name,
      subject: { title, thing },
      units: daemons.map((mds) => toUnit('mds', mds, true)),
      expected: minimum + (lacksStandby || daemons.length > minimum ? 1 : 0),
      minimum,
      isUncounted: served.length > 1,
      needs: [thing, ...causesOfUnlisted('mds')],
    };
  };
  return [
    ...names.map((name) => toService(`the file system ${name}`, [name])),
    ...(names.length > 1 ? [toService('CephFS as a whole', names)] : []),
  ];
}
