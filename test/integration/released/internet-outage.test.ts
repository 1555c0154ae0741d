import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { readVerdict } from '../../released/accepted-outage.ts';
import { loseNat } from '../../released/internet-outage.ts';
import { copyState, releasesWith } from '../../released/releases.ts';
import { pass, startSite } from '../../released/week.ts';
import { finish, startSimulatedTime, stopSimulatedTime } from '../../support/scenarios/simulated-time.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const STATE = 'internet-outage/state';

beforeAll(startSimulatedTime);
afterAll(stopSimulatedTime);

test.each(releasesWith(STATE))('an internet outage that began under %s continues', async (release) => {
  const stateFile = copyState(release, STATE);
  const readStored = () => JSON.parse(readFileSync(`${stateFile}.verdict`, 'utf8'));
  const { atMs, outages } = readStored();
  const [{ id, sinceMs }] = outages.list;
  const site = await startSite(root, stateFile, finish);
  onTestFinished(site.close);
  loseNat(site);
  site.time.nowMs = atMs;
  await pass(site, 6);

  const findings = (await readVerdict(site)).parts.flatMap((part) => part.findings);
  expect(findings).toContainEqual(
    expect.objectContaining({ check: 'InternetUnreachable', thing: id, state: 'broken' }),
  );
  expect(readStored().atMs).toBeGreaterThan(atMs);
  expect(readStored().outages.list).toMatchObject([{ id, sinceMs }]);
  expect(readStored().outages.list[0].endedAtMs).toBeUndefined();
});
