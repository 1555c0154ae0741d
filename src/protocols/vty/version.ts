import { SourceError } from '../../engine/errors.ts';

/** A version of FRR without suffixes: `8.4.4`, `10.3`, `10.4-dev` are [8,4,4], [10,3,0], [10,4,0]. */
export type Version = readonly [major: number, minor: number, patch: number];

export interface Build {
  readonly version: Version;
  /** Version string as printed by the router, such as `10.4-dev`. */
  readonly name: string;
  /** Operating system, such as `Linux(6.1.0)`. Empty before 8.3. */
  readonly os: string;
}

/**
 * Parses the first line of `show version`: `FRRouting 8.4.4 (frr01) on Linux(6.1.0).`, and before 8.3 `FRRouting 8.1
 * (frr01).` The host name in parentheses can contain any character.
 */
export function parseBuild(text: string): Build {
  // A shell may print other lines first.
  const line = /^FRRouting .*$/m.exec(text)?.[0] ?? (text.split('\n', 1)[0] as string);
  const match = /^FRRouting ((\d+)\.(\d+)(?:\.(\d+))?\S*?)(?: \(.*?\)(?: on (.+?))?)?\.?\s*$/.exec(line);
  if (!match)
    throw new SourceError('protocol', `not the version of an FRR daemon: ${JSON.stringify(line.slice(0, 80))}`);
  const [, name, major, minor, patch = '0', os = ''] = match;
  return { version: [Number(major), Number(minor), Number(patch)], name: name as string, os };
}

export function isAtLeast(version: Version, minimum: Version): boolean {
  for (const index of [0, 1, 2] as const) if (version[index] !== minimum[index]) return version[index] > minimum[index];
  return true;
}
