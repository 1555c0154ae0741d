import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { DAY_MS } from '../../src/engine/units.ts';
import type { VerdictResponse } from '../../src/http/responses/verdict.ts';
import { temporaryFolder } from '../support/temporary.ts';
import { pass, type Site, startSite } from './week.ts';

// The state folder of a process that stops while the acceptance of a repaired outage waits for its healthy hour.

/** It has autostart and a probe, so its crash opens an outage. */
const INSTANCE = 'web/blog';

export async function readVerdict({ finish, url }: Site): Promise<VerdictResponse> {
  const response = await finish(fetch(`${url}/api/verdict`));
  return (await response.json()) as VerdictResponse;
}

/** Crashes an instance, accepts the outage as its button in the web UI does, and repairs it. */
export async function playAcceptedOutage(site: Site) {
  const { instance, load, state, stateFile, time } = site;
  await pass(site, 6);
  state.stop(instance(INSTANCE), { hasCrashed: true });
  await pass(site, 8);
  const findings = (await readVerdict(site)).parts.flatMap((part) => part.findings);
  const end = { untilMs: time.nowMs + 30 * DAY_MS, endsWithFault: true, endsAfterRecovery: true };
  const acceptances = findings
    .filter((finding) => finding.state === 'broken')
    .map(({ check, thing }) => ({ check, thing, ...end }));
  (await load('verdict/silences/acceptances/files')).appendAcceptances(stateFile, acceptances);
  await pass(site, 1);
  const accepted = await readVerdict(site);
  state.start(instance(INSTANCE));
  // The files keep an ended outage and its alerts for five minutes.
  await pass(site, 3);
  return { accepted, repaired: await readVerdict(site) };
}

/** The other recordings have an archive. */
export function copyWithoutArchive(folder: string, destination: string): void {
  cpSync(folder, destination, { recursive: true, filter: (path) => !path.endsWith('.archive') });
}

/** Copies the state folder, and returns the responses. */
export async function recordAcceptedOutage(tree: string, destination: string) {
  const folder = temporaryFolder();
  const site = await startSite(tree, join(folder, 'state.json'));
  const responses = await playAcceptedOutage(site).finally(site.close);
  copyWithoutArchive(folder, destination);
  return responses;
}
