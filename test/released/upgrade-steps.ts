import { readFileSync } from 'node:fs';
import { LATEST_VERSION } from './releases.ts';

/** The code spans in the **Upgrade** sections of everything that is newer than this version. */
export function listAnnounced(changelog: string, version: string): ReadonlySet<string> {
  const end = changelog.indexOf(`\n## [${version}]`);
  if (end < 0) throw new Error(`the changelog lacks ${version}`);
  const sections = changelog.slice(0, end).split(/^(?=#{2,3} )/m);
  const steps = sections.filter((section) => section.startsWith('### Upgrade\n')).join('');
  return new Set([...steps.matchAll(/`([^`\n]+)`/g)].map(([, name = '']) => name));
}

const announced = listAnnounced(readFileSync(new URL('../../CHANGELOG.md', import.meta.url), 'utf8'), LATEST_VERSION);

/** Whether the upgrade steps have exactly this name as code. */
export const isAnnounced = (name: string): boolean => announced.has(name);

/** The released names that are gone, although no upgrade step names them. */
export function listSilentlyRemoved(released: readonly string[], current: Iterable<string>): readonly string[] {
  if (released.length === 0) throw new Error('the recording is empty');
  const existing = new Set(current);
  // A step that removes a command or a key also covers its options, or the keys below it.
  const isGoneWithParent = (name: string) => {
    const parent = name.replace(/[. ][^. ]+$/, '');
    return isAnnounced(parent) && ![...existing].some((other) => other.startsWith(parent));
  };
  return released.filter((name) => !existing.has(name) && !isAnnounced(name) && !isGoneWithParent(name));
}
