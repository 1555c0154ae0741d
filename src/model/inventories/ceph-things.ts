import { completeFacts, type FactsView } from '../../engine/insight.ts';
import { lookUp } from '../../engine/look-up.ts';
import { type CephFacts, cephFacts } from '../../sources/ceph/facts.ts';
import { membersByName } from '../members/index-of-members.ts';
import { monitorsOf } from '../redundancy/services/ceph.ts';
import { createLister, type Inventory, type KnownThing, type ListedName, type ListedThing } from './things.ts';

/** Monitors, managers, MDS daemons, OSDs, exporters and admin sockets. Lists nothing while Ceph's data is stale. */
export const cephThings = createLister(cephFacts, (facts, view) => {
  const { exporters, mdss, mgrs, mons, osds, staleReasons } = facts;
  if (staleReasons?.length !== 0) return [];
  return [
    // Waits until the cluster lists its monitors. Before that, only their configured names are known.
    mons?.majority !== undefined && { kind: 'monitor', things: monitorsOf(facts).map(toThing) },
    isReported(mgrs) && { kind: 'manager', things: mgrs.map((daemon) => toDaemon(daemon, view)) },
    mdss && { kind: 'mds', things: mdss.map((daemon) => toDaemon(daemon, view)) },
    // Configured exporters that do not answer count as missing, because nothing else reports their failure.
    exporters && {
      kind: 'exporter',
      things: exporters.filter(({ up }) => up).map(toExporter),
      configured: exporters.map(toExporter),
    },
    isReported(osds) && { kind: 'osd', things: osds.map(({ id, member }) => ({ name: id, member })) },
    listSockets(facts),
  ];
});

/** Every cluster has managers and OSDs, so an empty list means that they were not reported. */
const isReported = <T>(things: readonly T[] | undefined): things is readonly T[] =>
  things !== undefined && things.length > 0;

const toThing = ({ member, name }: { readonly member: string; readonly name: string }): ListedThing => ({
  name,
  member,
});

/**
 * Ceph also stops listing a manager or an MDS when it dies, so only a new daemon on the same host counts as its
 * replacement. It also goes with its member, if it is on one.
 */
const toDaemon = (daemon: Parameters<typeof toThing>[0], view: FactsView): ListedThing => ({
  ...toThing(daemon),
  replaces: ({ member }) => member !== '' && member === daemon.member,
  ...(membersByName(view).has(daemon.member) && { of: { kind: 'member', name: daemon.member } }),
});

const toExporter = ({ exporter: name, member }: CephFacts['exporters'][number]): ListedThing => ({ name, member });

/**
 * Admin sockets that answer. The socket of a daemon that is down does not count as missing, because the daemon is
 * already reported as down. Daemons that have not started since the last boot have no socket.
 */
function listSockets(facts: Partial<CephFacts>): Inventory | undefined {
  const { osds = [], sockets } = facts;
  if (!sockets) return undefined;
  const downDaemons = new Set([
    ...osds.flatMap(({ id, up }) => (up === false ? [`osd.${id}`] : [])),
    ...monitorsOf(facts).flatMap(({ inQuorum, name }) => (inQuorum === false ? [`mon.${name}`] : [])),
  ]);
  return {
    kind: 'daemon_socket',
    unread: [...downDaemons],
    things: sockets
      .filter((socket) => socket.isSocketUp || downDaemons.has(socket.daemon))
      .map(({ daemon: name, member }) => ({ name, member, of: ownerOf(name) })),
  };
}

const kindByDaemonType: Readonly<Record<string, string>> = { osd: 'osd', mon: 'monitor', mds: 'mds' };

/** The daemon that owns a socket, if it is an OSD, a monitor or an MDS. */
function ownerOf(name: string): ListedName | undefined {
  const [, type = '', id = ''] = /^([^.]+)\.(.+)$/.exec(name) ?? [];
  const kind = lookUp(kindByDaemonType, type);
  return kind === undefined ? undefined : { kind, name: id };
}

/**
 * Whether a command has removed the monitor or the OSD, or the daemon of the socket. The maps of the monitors also list
 * dead daemons. The metrics of a manager alone don't tell a purged OSD from one that waits for its new disk.
 */
export function isDaemonRemoved(thing: KnownThing, view: FactsView): boolean {
  const read = view.of(cephFacts).find(({ target, up }) => up && target === thing.target);
  const facts = read ? completeFacts(read) : {};
  const { exporters, mons, osds, reservedOsds, staleReasons } = facts;
  if (staleReasons?.length !== 0) return false;
  const isSocket = thing.kind === 'daemon_socket';
  // Only the exporter of its host reports a socket.
  if (isSocket && thing.member && exporters?.every(({ member }) => member !== '' && member !== thing.member))
    return true;
  const { kind, name = '' } = (isSocket ? thing.of : thing) ?? {};
  if (kind === 'monitor') return mons?.majority !== undefined && monitorsOf(facts).every((mon) => mon.name !== name);
  return (
    kind === 'osd' && reservedOsds?.includes(name) === false && isReported(osds) && osds.every(({ id }) => id !== name)
  );
}
