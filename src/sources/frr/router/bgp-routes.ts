import { listIn, objectIn, textIn } from '../../../protocols/json.ts';
import { isSet, readList, readObject } from '../../../protocols/vty/json.ts';

export interface BgpPath {
  /** Address of the peer, or interface of an unnumbered session; empty for paths that the router itself originates. */
  readonly peer: string;
  /** Whether the peer is in the same AS. */
  readonly internal: boolean;
  /** Next-hop addresses. A link-local address is omitted if there is a global one. */
  readonly nexthops: readonly string[];
  /** False if the next hop is unreachable, or if dampening suppresses the path. */
  readonly valid: boolean;
  readonly isDampened?: true;
  readonly best: boolean;
  /** Whether the path is only retained because the peer is in a graceful restart (RFC 4724). */
  readonly stale: boolean;
}

/** Parses a path of `show bgp … PREFIX json`, or of the complete table. The two use different field names. */
function parsePath(path: unknown): BgpPath {
  const peer = objectIn(path, 'peer');
  const peerName = textIn(peer, 'interface') ?? textIn(peer, 'peerId') ?? textIn(path, 'peerId') ?? '';
  // FRR reports a suppressed path as valid.
  const isDampened = isSet(path, 'damped') || isSet(path, 'dampeningSuppressed');
  return {
    peer: /^(\(unspec\)|::|0\.0\.0\.0)$/.test(peerName) ? '' : peerName,
    internal: (textIn(peer, 'type') ?? textIn(path, 'pathFrom')) === 'internal',
    nexthops: parseNexthops(listIn(path, 'nexthops')),
    valid: isSet(path, 'valid') && !isDampened,
    ...(isDampened && { isDampened }),
    best: isSet(path, 'bestpath') || isSet(objectIn(path, 'bestpath'), 'overall'),
    stale: isSet(path, 'stale'),
  };
}

/** FRR still lists a withdrawn path until it has processed it, and with dampening for much longer. */
const isWithdrawn = (path: unknown): boolean =>
  ['removed', 'history', 'dampeningHistoryEntry'].some((flag) => isSet(path, flag));

const parsePaths = (paths: readonly unknown[]): BgpPath[] => paths.filter((path) => !isWithdrawn(path)).map(parsePath);

function parseNexthops(nexthops: readonly unknown[]): string[] {
  const globalNexthops = nexthops.filter((nexthop) => textIn(nexthop, 'scope') !== 'link-local');
  return (globalNexthops.length > 0 ? globalNexthops : nexthops).flatMap((nexthop) => textIn(nexthop, 'ip') ?? []);
}

/** Parses `show bgp … PREFIX json`; empty if the prefix is not in the table. @throws SourceError protocol */
export const parsePrefixPaths = (json: unknown): BgpPath[] =>
  parsePaths(readList(readObject(json, 'the reply')['paths'], 'paths'));

/** The peers to which the prefix of `show bgp … PREFIX json` is advertised. With ADD-PATH, each path has its own list. */
export const parseReceivers = (json: unknown): string[] =>
  [json, ...listIn(json, 'paths')].flatMap((item) => Object.keys(objectIn(item, 'advertisedTo') ?? {}));

/** Parses the complete table of `show bgp … unicast json`. @throws SourceError protocol */
export const parseTable = (json: unknown): Map<string, BgpPath[]> =>
  new Map(
    Object.entries(readObject(readObject(json, 'the table')['routes'], 'routes')).map(([prefix, paths]) => [
      prefix,
      parsePaths(readList(paths, `the paths to ${prefix}`)),
    ]),
  );
