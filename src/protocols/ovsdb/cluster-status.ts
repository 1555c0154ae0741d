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
  const lines = servers.matchAll(/^ +[0-9a-f]{4} \([0-9a-f]{4} at ([^)]+)\)(.*)$/gm);
  return Array.from(lines, ([, address = '', state = '']) => {
    const ageMs = toNumber(/last msg (\d+) ms ago/.exec(state)?.[1]);
    return {
      address: withoutProtocol(address),
      self: state.includes('(self)'),
      /** Only the leader reports it. */
      matchIndex: toNumber(/match_index=(\d+)/.exec(state)?.[1]),
      lastMessageAgeSeconds: ageMs && ageMs / 1000,
    };
  });
}

const withoutProtocol = (address: string): string => address.replace(/^(tcp|ssl):/, '');
const toNumber = (text: string | undefined): number | undefined =>
  text && /^\d+$/.test(text) ? Number(text) : undefined;
