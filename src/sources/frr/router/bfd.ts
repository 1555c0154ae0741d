import { SourceError } from '../../../engine/errors.ts';
import { type JsonObject, numberIn, textIn } from '../../../protocols/json.ts';
import { counterIn, excerpt, isSet, readList, readObject } from '../../../protocols/vty/json.ts';
import { tryParseItem, type UnparsedItem } from './unread.ts';

/** A BFD session (RFC 5880). A session that was never up may have no local address and interface. */
export type BfdSession = ReturnType<typeof parseSession>;
type BfdCounters = ReturnType<typeof parseCounters>;

/**
 * Parses `show bfd peers counters json`. Returns the counters by session key (`keyOf`).
 * @throws SourceError with code `protocol` if the response is not a list of sessions
 */
export const parseBfdCounters = (counters: unknown): ReadonlyMap<string, BfdCounters> =>
  new Map(
    readList(counters, "the sessions' counters").map((value) => {
      const session = readObject(value, 'the counters of a session');
      return [keyOf(session), parseCounters(session)];
    }),
  );

/**
 * Parses `show bfd peers json` and adds the counters if available.
 * @throws SourceError with code `protocol` if the response is not a list
 */
export function parseBfdSessions(peers: unknown, counters: ReadonlyMap<string, BfdCounters> | undefined) {
  const unread: UnparsedItem[] = [];
  const sessions = readList(peers, 'the sessions').flatMap((value, index) =>
    tryParseItem(unread, `session ${index + 1}`, () => {
      const session = readObject(value, 'the session');
      return parseSession(session, counters?.get(keyOf(session)));
    }),
  );
  return { sessions, unread };
}

function parseSession(session: JsonObject, counters: BfdCounters | undefined) {
  const peer = textIn(session, 'peer');
  const status = textIn(session, 'status');
  if (peer === undefined || status === undefined)
    throw new SourceError('protocol', `a session without a peer or a status: ${excerpt(session)}`);
  return {
    peer,
    local: textIn(session, 'local') ?? '',
    vrf: textIn(session, 'vrf') ?? 'default',
    /** Empty for a session that was never up, unless the configuration names the interface. */
    interface: textIn(session, 'interface') ?? '',
    /** Usually empty, but set for seamless BFD (RFC 7880), for example. Two sessions may differ only in name. */
    name: textIn(session, 'bfd-name') ?? '',
    multihop: isSet(session, 'multihop'),
    up: status === 'up',
    /** Administratively down. */
    shutdown: status === 'shutdown',
    uptimeSeconds: status === 'up' ? numberIn(session, 'uptime') : undefined,
    counters,
  };
}

const keyOf = (session: JsonObject): string =>
  JSON.stringify(['peer', 'local', 'vrf', 'interface', 'bfd-name', 'multihop'].map((field) => session[field]));

const parseCounters = (session: JsonObject) => ({
  wentUp: counterIn(session, 'session-up'),
  wentDown: counterIn(session, 'session-down'),
  packetsReceived: counterIn(session, 'control-packet-input'),
  packetsSent: counterIn(session, 'control-packet-output'),
});
