import { entriesAt, itemAt, itemsAt, numberAt, requireItem, textAt, textsAt } from './json.ts';

/** `quorum_status` */
export function decodeQuorum(answer: unknown) {
  const status = requireItem(answer, 'quorum_status');
  return {
    fsid: textAt(itemAt(status, 'monmap'), 'fsid'),
    /** Names of the monitors in the quorum; empty during an election. */
    members: textsAt(status, 'quorum_names'),
    leader: textAt(status, 'quorum_leader_name'),
    electionEpoch: numberAt(status, 'election_epoch'),
    /** Time since the last election. */
    ageSeconds: numberAt(status, 'quorum_age'),
    mons: itemsAt(itemAt(status, 'monmap'), 'mons').flatMap((mon) => {
      const name = textAt(mon, 'name');
      return name === undefined ? [] : [{ name, address: hostOf(textAt(mon, 'public_addr')) }];
    }),
  };
}

/** Returns the IP address in `[2001:db8::1]:6789/0` or `10.0.0.1:6789/0`. */
const hostOf = (address: string | undefined): string | undefined =>
  /^\[?([0-9a-fA-F.:]+?)\]?:\d+\/\d+$/.exec(address ?? '')?.[1];

/** Clock skew of each monitor from the leader in seconds (`time-sync-status`). Only the leader measures it. */
export function decodeClocks(answer: unknown): ReadonlyMap<string, number> {
  const skews = entriesAt(requireItem(answer, 'time-sync-status'), 'time_skew_status');
  return new Map(
    skews.flatMap(([mon, status]) => {
      const skew = numberAt(status, 'skew');
      return skew === undefined ? [] : [[mon, skew] as const];
    }),
  );
}
