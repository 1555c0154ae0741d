import { describe, expect, test } from 'vitest';
import { createLogger } from '../../src/telemetry/logger.ts';
import { readAcceptances } from '../../src/verdict/acceptances/files.ts';
import { readSeenFaults } from '../../src/verdict/acceptances/seen-faults.ts';
import { HistoryFile } from '../../src/verdict/history/history-file.ts';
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
