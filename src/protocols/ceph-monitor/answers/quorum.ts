import { entriesIn, numberIn, objectIn, objectsIn, requireObject, textIn, textsIn } from '../../json.ts';

/** `quorum_status` */
export function decodeQuorum(answer: unknown) {
  const status = requireObject(answer, 'quorum_status');
  return {
    fsid: textIn(objectIn(status, 'monmap'), 'fsid'),
    /** Names of the monitors in the quorum; empty during an election. */
    members: textsIn(status, 'quorum_names'),
    leader: textIn(status, 'quorum_leader_name'),
    electionEpoch: numberIn(status, 'election_epoch'),
    /** Time since the last election. */
    ageSeconds: numberIn(status, 'quorum_age'),
    mons: objectsIn(objectIn(status, 'monmap'), 'mons').flatMap((mon) => {
      const name = textIn(mon, 'name');
      return name === undefined ? [] : [{ name, address: hostOf(textIn(mon, 'public_addr')) }];
    }),
  };
}

/** Returns the IP address in `[2001:db8::1]:6789/0` or `10.0.0.1:6789/0`. */
const hostOf = (address: string | undefined): string | undefined =>
  /^\[?([0-9a-fA-F.:]+?)\]?:\d+\/\d+$/.exec(address ?? '')?.[1];

/** Clock skew of each monitor from the leader in seconds (`time-sync-status`). Only the leader measures it. */
export function decodeClocks(answer: unknown): ReadonlyMap<string, number> {
  const skews = entriesIn(requireObject(answer, 'time-sync-status'), 'time_skew_status');
  return new Map(
    skews.flatMap(([mon, status]) => {
      const skew = numberIn(status, 'skew');
      return skew === undefined ? [] : [[mon, skew] as const];
    }),
  );
}
