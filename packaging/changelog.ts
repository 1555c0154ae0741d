import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const unreleasedHeading = '## [Unreleased]';

/** Adds a heading with the version and its date above the unreleased changes, unless the changelog has the version. */
export function release(changelog: string, version: string, date: string): string {
  const hasUnreleased = notesOf(changelog, 'Unreleased') !== '';
  if (notesOf(changelog, version) !== '') {
    if (hasUnreleased) throw new Error(`CHANGELOG.md already has ${version}: move the unreleased changes there`);
    return changelog;
  }
  if (!hasUnreleased) throw new Error('CHANGELOG.md has no unreleased changes');
  return changelog.replace(unreleasedHeading, `${unreleasedHeading}\n\n## [${version}] - ${date}`);
}

/** The changes of a version; empty if the changelog does not contain it. */
export function notesOf(changelog: string, version: string): string {
  const section = changelog.split(/^(?=## \[)/m).find((text) => text.startsWith(`## [${version}]`)) ?? '';
  return section.replace(/^.*\n/, '').trim();
}

/** `npm version` runs this file after it has updated package.json. With the argument `notes`, it prints the changes. */
if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const file = fileURLToPath(new URL('../CHANGELOG.md', import.meta.url));
  const { version } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
  const text = readFileSync(file, 'utf8');
  if (process.argv[2] === 'notes') process.stdout.write(`${notesOf(text, version)}\n`);
  else writeFileSync(file, release(text, version, new Date().toISOString().slice(0, 10)));
}
