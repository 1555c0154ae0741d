export type ClusterStatus = ReturnType<typeof parseClusterStatus>;

/**
 * Parses the output of `ovs-appctl cluster/status` (ovsdb-server(1), "cluster/status"). The format is not a stable
 * interface, so a missing line is not an error: its value is undefined or empty.
 */
export function parseClusterStatus(text: string) {
  const field = (name: string): string | undefined => new RegExp(`^${name}: (.*)$`, 'm').exec(text)?.[1]?.trim();
  const numberField = (name: string): number | undefined => toNumber(field(name));
  /** The line is `Log: [FIRST, LAST + 1]`, with the indexes of the first and last log entry. */
  const log = /^\[(\d+), (\d+)\]$/.exec(field('Log') ?? '');
  const electionTimerMs = numberField('Election timer');
  return {
    serverId: /\(([0-9a-f-]{36})\)/.exec(field('Server ID') ?? '')?.[1] ?? '',
    address: withoutProtocol(field('Address') ?? ''),
    role: field('Role') ?? '',
    /** `cluster member`, `joining cluster`, `leaving cluster`, `left cluster`, `failed` or `disconnected from …`. */
    status: field('Status') ?? '',
    /** Short id, `self` or `unknown`. */
    leader: field('Leader') ?? '',
    /** Established connections: `<-ID` is incoming, `->ID` outgoing. Broken ones are in parentheses, and omitted. */
    connections: (field('Connections') ?? '').split(' ').filter((connection) => /^(<-|->)/.test(connection)),
    term: numberField('Term'),
    electionTimerSeconds: electionTimerMs && electionTimerMs / 1000,
    logEntries: log ? Number(log[2]) - Number(log[1]) : undefined,
    uncommitted: numberField('Entries not yet committed'),
    unapplied: numberField('Entries not yet applied'),
    disconnections: numberField('Disconnections'),
    peers: parsePeers(text),
  };
}

/** All servers of the cluster, including the queried one. */
function parsePeers(text: string) {
  const servers = text.slice(text.indexOf('\nServers:'));
  const lines = servers.matchAll(/^ +([0-9a-f]{4}) \([0-9a-f]{4} at ([^)]+)\)(.*)$/gm);
  return Array.from(lines, ([, id = '', address = '', state = '']) => {
    const ageMs = toNumber(/last msg (\d+) ms ago/.exec(state)?.[1]);
    return {
      /** The first four digits of the server id, as `cluster/kick` takes them. */
      id,
      address: withoutProtocol(address),
      self: state.includes('(self)'),
      /** Only the leader reports it. */
      matchIndex: toNumber(/match_index=(\d+)/.exec(state)?.[1]),
      lastMessageAgeSeconds: ageMs && ageMs / 1000,
    };
  });
}

/** The leader exchanges several heartbeats with each server within one election timer. */
const MAX_SILENT_TIMERS = 10;

/**
 * Whether the queried server is in contact with this server of its cluster. Followers exchange no messages with each
 * other, so only their connections count. An outgoing connection keeps the id of a dead server if a new one listens at
 * its address.
 */
export function isInContact(status: ClusterStatus, peer: ClusterStatus['peers'][number]): boolean {
  const { connections, electionTimerSeconds = 1, leader, peers, role } = status;
  const { address, id, lastMessageAgeSeconds = Number.POSITIVE_INFINITY, self } = peer;
  if (self || id === leader) return true;
  if (role === 'leader') return lastMessageAgeSeconds < MAX_SILENT_TIMERS * electionTimerSeconds;
  const hasOwnAddress = peers.every((other) => other === peer || other.address !== address);
  return connections.includes(`<-${id}`) || (hasOwnAddress && connections.includes(`->${id}`));
}

const withoutProtocol = (address: string): string => address.replace(/^(tcp|ssl):/, '');
const toNumber = (text: string | undefined): number | undefined =>
  text && /^\d+$/.test(text) ? Number(text) : undefined;
