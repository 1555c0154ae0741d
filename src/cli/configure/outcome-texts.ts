import { listChanged, type Outcome, type Outcomes } from './written-files.ts';

export function describeOutcomes(outcomes: Outcomes, folder: string, isDryRun = false): readonly string[] {
  const pathsWith = (...wanted: readonly Outcome[]) =>
    [...outcomes].flatMap(([path, outcome]) => (wanted.includes(outcome) ? [path] : []));
  const changed = listChanged(outcomes);
  const copies = pathsWith('copied');
  const shortNames = changed.map((path) =>
    path.replace(/((?:rules|rules\.d|templates|secrets|logins|dashboards|grafana)\/).*/, '$1'),
  );
  return [
    changed.length > 0
      ? `${isDryRun ? 'Would update' : 'Updated'} in ${folder}: ${[...new Set(shortNames)].join(', ')}`
      : `No file in ${folder} ${isDryRun ? 'would change' : 'changed'}.`,
    ...(copies.length > 0 ? [`Kept the replaced files as ${copies.join(', ')}`] : []),
    ...pathsWith('unreadable').map(
      (path) =>
        `! The checksums were damaged or from a newer release, and are now in ${path}. Each file that differs counts as edited.`,
    ),
    ...pathsWith('edited', 'unverified').map((path) => `Kept your version of ${path}.`),
    ...pathsWith('unverified').map(
      (path) =>
        `! Could not verify that ${path} has the current settings. To be sure, move it away, run this command again, and repeat your edits in the new file.`,
    ),
    ...pathsWith('abandoned').map(
      (path) =>
        `! ${path} was edited and is kept, but the generated files no longer use it. Load it yourself, or delete it.`,
    ),
    ...pathsWith('unused').map((path) => `! Your edited file still names an old secret. The new one is ${path}.`),
    ...pathsWith('stale').map((path) => `! A receiver in ${path} has another secret than its entry in notify.`),
    ...pathsWith('conflict', 'stale').map(
      (path) => `! ${path} was edited and is kept. Take over the changes of ${path}.new, and then delete that file.`,
    ),
  ];
}
