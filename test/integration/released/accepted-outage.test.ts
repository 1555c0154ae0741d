import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { VerdictResponse } from '../../../src/http/responses/verdict.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { HistoryFile } from '../../../src/verdict/history/history-file.ts';
import { readAcceptances } from '../../../src/verdict/silences/acceptances/files.ts';
import { LastVerdict } from '../../../src/verdict/store/last-verdict.ts';
import { playAcceptedOutage, readVerdict } from '../../released/accepted-outage.ts';
import { listFields, listLostFields } from '../../released/fields.ts';
import { copyState, linesOf, read, releasesWith } from '../../released/releases.ts';
import { withoutAliases } from '../../released/stored-outages.ts';
import { pass, type Site, startSite } from '../../released/week.ts';
import { finish, startSimulatedTime, stopSimulatedTime } from '../../support/scenarios/simulated-time.ts';
import { temporaryFile } from '../../support/temporary.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const log = createLogger('silent');
const STATE = 'accepted-outage/state';

beforeAll(startSimulatedTime);
afterAll(stopSimulatedTime);

async function withSite<T>(stateFile: string, use: (site: Site) => Promise<T>): Promise<T> {
  const site = await startSite(root, stateFile, finish);
  return use(site).finally(site.close);
}

describe.each(releasesWith(STATE))('an accepted outage that was repaired under %s', (release) => {
  const stored = (suffix: string) => JSON.parse(read(release, `${STATE}/state.json${suffix}`));
  const released: Record<'accepted' | 'repaired', VerdictResponse> = JSON.parse(
    read(release, 'accepted-outage/responses.json'),
  );

  test('its end and its healthy time are read whole', () => {
    const { atMs, outages, recoveries } = stored('.verdict');
    for (const list of [outages.list, recoveries]) expect(list).not.toHaveLength(0);
    const verdict = new LastVerdict(log).read(copyState(release, STATE), atMs);
    expect(verdict).toMatchObject({ outages: withoutAliases(outages), recoveries });
  });

  test('its acceptances and its history are read whole', () => {
    const stateFile = copyState(release, STATE);
    const scope = JSON.parse(linesOf(release, `${STATE}/state.json.accepted-scope`).at(-1) ?? '');
    expect(scope.endsAfterRecovery).toBe(true);
    expect([...readAcceptances(stateFile).values()]).toContainEqual(expect.objectContaining(scope));
    expect(stored('.history').spans.cluster).toContainEqual(expect.objectContaining({ hasAcceptedOutage: true }));
    expect(new HistoryFile(log).read(stateFile)).toMatchObject(stored('.history'));
  });

  test('its acceptances continue after an upgrade, and so does their healthy time', async () => {
    const { atMs, recoveries } = stored('.verdict');
    const stateFile = copyState(release, STATE);
    const verdict = await withSite(stateFile, async (site) => {
      site.time.nowMs = atMs;
      await pass(site, 1);
      return readVerdict(site);
    });
    expect(verdict.acceptances).toMatchObject(released.repaired.acceptances ?? expect.unreachable());
    const current = new LastVerdict(log).read(stateFile, atMs)?.recoveries;
    for (const { healthyMs, key } of recoveries)
      expect(current?.find((recovery) => recovery.key === key)?.healthyMs, key).toBeGreaterThanOrEqual(healthyMs);
  });
});

test('the responses about an accepted outage have all released fields with their types', async () => {
  const fields = listFields(await withSite(temporaryFile('state.json'), playAcceptedOutage));
  expect(listLostFields('accepted-outage', fields)).toEqual([]);
});
