import { describe, expect, test } from 'vitest';
import { readOrigin } from '../../src/cli/configure/debian.ts';
import { readRecord } from '../../src/cli/configure/setup-record.ts';
import { readReloadResult } from '../../src/cli/runtime-files.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { HistoryFile } from '../../src/verdict/history/history-file.ts';
import { readAcceptances } from '../../src/verdict/silences/acceptances/files.ts';
import { readSeenFaults } from '../../src/verdict/silences/acceptances/seen-faults.ts';
import { readPlannedWork } from '../../src/verdict/silences/planned-work/file.ts';
import { restoreState } from '../../src/verdict/store/stored-state.ts';
import { verdictSchema } from '../../src/verdict/store/verdict-format.ts';
import { linesOf, pathOf, read, releasesWith } from './releases.ts';

// A running rackwatch drops old spans and faults, so these tests read the files at the time of their recording.
describe.each(releasesWith('state/state.json.history'))('the files of %s are read whole', (release) => {
  const stateFile = pathOf(release, 'state/state.json');
  const stored = (suffix: string) => JSON.parse(read(release, `state/state.json${suffix}`));

  test('.history', () => {
    expect(new HistoryFile(createLogger('silent')).read(stateFile)).toMatchObject(stored('.history'));
  });

  test('.seen', () => {
    const seen = stored('.seen');
    expect(seen.faults).toContainEqual(expect.objectContaining({ endedMs: expect.any(Number) }));
    expect(readSeenFaults(stateFile, seen.atMs)).toMatchObject(seen);
  });

  test('.accepted-scope', () => {
    const scope = JSON.parse(linesOf(release, 'state/state.json.accepted-scope').at(-1) ?? '');
    expect(scope.items).not.toHaveLength(0);
    expect([...readAcceptances(stateFile).values()]).toContainEqual(expect.objectContaining(scope));
  });
});

describe.each(releasesWith('setup/.setup.v1.json'))('the newer files of %s are read whole', (release) => {
  const root = pathOf(release, '');
  const stateFile = pathOf(release, 'killed/state/state.json');
  const stored = (file: string) => JSON.parse(read(release, file));

  test('.planned', () => {
    const work = stored('killed/state/state.json.planned');
    expect(readPlannedWork(stateFile, work.untilMs - 1)).toMatchObject([work]);
  });

  test('an acceptance that ends with its fault', () => {
    const scope = JSON.parse(linesOf(release, 'killed/state/state.json.accepted-scope').at(-1) ?? '');
    expect([...readAcceptances(stateFile).values()]).toMatchObject([{ ...scope, endsWithFault: true }]);
  });

  test('.setup.v1.json', () => {
    expect(readRecord(pathOf(release, 'setup/rackwatch.yaml'))).toMatchObject(stored('setup/.setup.v1.json'));
  });

  test('rackwatch-origin.v1.json', () => {
    expect(readOrigin(root)).toBe('/etc/rackwatch/rackwatch.yaml');
  });

  test('reload.v1.json', () => {
    expect(readReloadResult(root)).toMatchObject(stored('run/rackwatch/reload.v1.json'));
  });
});

test('the alerts that were pending in the Prometheus of 0.9.0 keep their delay', () => {
  const stored = verdictSchema.parse(JSON.parse(read('22dbd9e', 'state/state.json.verdict')));
  const listPending = (verdict: typeof stored) =>
    [...restoreState(verdict, stored.atMs + 1000).activeAlerts.values()].map(
      ({ fault, pendingMs, phase }) => `${fault.name} ${phase} ${pendingMs}`,
    );
  expect(listPending(stored)).toContain('InstanceDiskNearlyFull pending 24193');
  expect(listPending(stored).join(), 'it is accepted').not.toContain('BmcPsuFailed');
  expect(listPending({ ...stored, pendingAlerts: [] })).toEqual([]);
});
