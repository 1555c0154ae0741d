import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { findingsOf, type Verdict } from '../../../src/verdict/incidents/verdict.ts';
import { LastVerdict } from '../../../src/verdict/store/last-verdict.ts';
import { verdictOf } from '../../checks/judging.ts';
import { pathOf } from '../../released/releases.ts';
import { temporaryFolder } from '../../support/temporary.ts';

const releasedFile = pathOf('aac7411', 'state/state.json.verdict');
const readJson = (file: string) => JSON.parse(readFileSync(file, 'utf8'));
const released = readJson(releasedFile);
const store = () => new LastVerdict(createLogger('silent'));
const newStateFile = (): string => join(temporaryFolder(), 'state.json');

function readReleased(): Verdict {
  const stateFile = newStateFile();
  copyFileSync(releasedFile, `${stateFile}.verdict`);
  const stored = store().read(stateFile, released.atMs) ?? expect.unreachable('the file was not read');
  return { ...verdictOf({}), ...stored.verdict };
}

test('the fields of a released file get their internal names', () => {
  const fields = new Set(findingsOf(readReleased()).flatMap((finding) => Object.keys(finding)));
  expect([...fields]).toEqual(expect.arrayContaining(['possibleCauses', 'plural', 'isOutOfService']));
  expect(['lost', 'many', 'isAbsent'].filter((field) => fields.has(field))).toEqual([]);
});

test('nothing of a released file is lost when it is written again', () => {
  const stateFile = newStateFile();
  store().write(stateFile, { verdict: readReleased(), atMs: released.atMs });
  expect(readJson(`${stateFile}.verdict`)).toMatchObject(released);
});

test('a field that the format does not name is not stored', () => {
  const known = readReleased();
  const parts = known.parts.map((part) => ({
    ...part,
    findings: part.findings.map((finding) => ({ ...finding, added: 'internal' })),
  }));
  const stateFile = newStateFile();
  store().write(stateFile, { verdict: { ...known, parts }, atMs: 1000 });
  expect(readFileSync(`${stateFile}.verdict`, 'utf8')).not.toContain('internal');
  expect(store().read(stateFile, 2000)?.verdict.parts).toEqual(known.parts);
});

test('an invalid field costs that field', () => {
  const stateFile = newStateFile();
  writeFileSync(
    `${stateFile}.verdict`,
    JSON.stringify(released, (key, value) => (key === 'lost' ? 7 : value)),
  );
  const { verdict } = store().read(stateFile, released.atMs) ?? expect.unreachable();
  expect(findingsOf(verdict)).toEqual(findingsOf(readReleased()).map(({ possibleCauses: _, ...rest }) => rest));
});

test('the service continues a verdict of any age, and a command only a recent one', () => {
  const stateFile = newStateFile();
  copyFileSync(releasedFile, `${stateFile}.verdict`);
  const command = new LastVerdict(createLogger('silent'), false);
  expect(command.read(stateFile, released.atMs + 60_000)).toBeDefined();
  expect(command.read(stateFile, released.atMs + 86_400_000)).toBeUndefined();
  expect(store().read(stateFile, released.atMs + 86_400_000)).toBeDefined();
});
