/** Each form in which a file can have a name that has changed, with the current name. */
const renames: readonly (readonly [stored: string, current: string])[] = [
  // The id of the collector, its name in findings and acceptances, its keys, and its label.
  ['collector.ceph.cluster.truths', 'collector.ceph.cluster.monitor-data'],
  ['"ceph cluster truths"', '"ceph cluster monitor-data"'],
  ['["ceph","cluster","truths"]', '["ceph","cluster","monitor-data"]'],
  ['"collector":"truths"', '"collector":"monitor-data"'],
];

/** Parses JSON from the state folder, and migrates the names that earlier releases have stored. @throws SyntaxError */
export function parseStoredJson(text: string): unknown {
  let migrated = text;
  for (const [stored, current] of renames) migrated = migrated.replaceAll(stored, current);
  return JSON.parse(migrated);
}
