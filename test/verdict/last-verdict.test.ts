import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createLogger } from '../../src/telemetry/logger.ts';
import { LastVerdict } from '../../src/verdict/last-verdict.ts';
import { findingsOf, type Verdict } from '../../src/verdict/verdict.ts';
import { verdictOf } from '../checks/judging.ts';
import { pathOf } from '../released/releases.ts';
import { temporaryFolder } from '../support/temporary.ts';

const releasedFile = pathOf('aac7411', 'state/state.json.verdict');
const readJson = (file: string) => JSON.parse(readFileSync(file, 'utf8'));
const released = readJson(releasedFile);
const store = () => new LastVerdict(createLogger('silent'));
const newStateFile = (): string => join(temporaryFolder(), 'state.json');

function readReleased(): Verdict {
  const stateFile = newStateFile();
  copyFileSync(releasedFile, `${stateFile}.verdict`);
  const stored = store().read(stateFile, released.atMs) ?? expect.unreachable('the file was not read');
  return { ...verdictOf({}), ...stored };
}

test('the fields of a released file get their internal names', () => {
  const fields = new Set(findingsOf(readReleased()).flatMap((finding) => Object.keys(finding)));
  expect([...fields]).toEqual(expect.arrayContaining(['possibleCauses', 'plural', 'isOutOfService']));
  expect(['lost', 'many', 'isAbsent'].filter((field) => fields.has(field))).toEqual([]);
});

test('the file has all that the release wrote, so that a rollback can read it', () => {
  const stateFile = newStateFile();
  store().write(stateFile, readReleased(), released.atMs);
  expect(readJson(`${stateFile}.verdict`)).toMatchObject(released);
});

test('other fields of a finding survive a restart', () => {
  const known = readReleased();
  const parts = known.parts.map((part) => ({
    ...part,
    findings: part.findings.map((finding) => ({ ...finding, added: { lost: 'kept' } })),
  }));
  const stateFile = newStateFile();
  store().write(stateFile, { ...known, parts }, 1000);
  expect(store().read(stateFile, 2000)).toMatchObject({ state: known.state, parts });
});
