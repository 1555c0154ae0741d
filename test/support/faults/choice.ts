import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const PIECES = 3;
const FAULTS_PER_PIECE = 10;
const MIN_PER_ACTION = 2;

/** Vitest needs the names of its tests before the lab runs. The first test compares this list with the lab. */
export const listFile = fileURLToPath(new URL('../../explore/faults/golden/faults.txt', import.meta.url));

export const renderList = (names: readonly string[]): string =>
  ['# Generated from the lab by `npm run test:faults -- -t listed --update`.', ...names, ''].join('\n');

export const readList = (): readonly string[] => readFileSync(listFile, 'utf8').split('\n').slice(1, -1);

const actionOf = (name: string): string => name.slice(0, name.indexOf('-'));

/** Each name has its own rank, so that a new process in the lab does not change the whole choice. */
export function choosePieces(names: readonly string[], seed: number): readonly (readonly string[])[] {
  const rankOf = (name: string) => createHash('sha256').update(`${seed} ${name}`).digest().readUInt32BE();
  const ranked = names.toSorted((a, b) => rankOf(a) - rankOf(b));
  const isFirstOfAction = (name: string) =>
    ranked.filter((other) => actionOf(other) === actionOf(name)).indexOf(name) < MIN_PER_ACTION;
  const chosen = [...new Set([...ranked.filter(isFirstOfAction), ...ranked])].slice(0, PIECES * FAULTS_PER_PIECE);
  return Array.from({ length: PIECES }, (_, piece) => chosen.filter((_name, index) => index % PIECES === piece));
}

/** @param wanted names of faults and of pieces, such as `piece-2,kill-router-bgpd`. Empty for all pieces */
export function selectFaults(
  wanted: string,
  listed: readonly string[],
  pieces: readonly (readonly string[])[],
): readonly string[] {
  const names = wanted.split(/[\s,]+/).filter(Boolean);
  if (names.length === 0) return pieces.flat();
  return names.flatMap((name) => {
    const piece = pieces.find((_, index) => name === `piece-${index + 1}`);
    if (!piece && !listed.includes(name))
      throw new Error(`RACKWATCH_FAULTS: ${name} is neither piece-1 to piece-${pieces.length} nor in ${listFile}`);
    return piece ?? [name];
  });
}
