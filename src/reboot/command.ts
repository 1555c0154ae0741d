import { plainText } from '../engine/plain-text.ts';
import { createApi } from './api.ts';
import { asFailure } from './attempts.ts';
import { unsetOwnNoout } from './ceph.ts';
import type { Host } from './host.ts';
import { Lock } from './lock.ts';
import { type Options, parseOptions, usage } from './options.ts';
import type { Output } from './output.ts';
import { ChangeRecord } from './record.ts';
import { rebootMembers } from './round.ts';
import type { Run } from './run.ts';
import { describeProgress, isRestored, type Progress } from './steps.ts';

/** `rackwatch-reboot`. Returns its exit status. */
export async function runCommand(args: readonly string[], host: Host, output: Output): Promise<number> {
  let options: Options | undefined;
  try {
    options = parseOptions(args, host);
  } catch (error) {
    const [reason = ''] = (error as Error).message.split(/\.\s/);
    process.stderr.write(`rackwatch-reboot: ${plainText(reason)}\n${usage}`);
    return 2;
  }
  if (!options) {
    process.stdout.write(usage);
    return 0;
  }
  const api = createApi(host, options.client);
  const [lock, record] = [new Lock(api, host, options.client), new ChangeRecord(api, host)];
  return execute({ options, host, output, api, lock, record, certificates: new Set(), finished: [], notes: new Set() });
}

async function execute(run: Run): Promise<number> {
  const { finished, host, lock, notes, output } = run;
  const error = await rebootMembers(run).catch((cause: Error) => cause);
  if (error) output.error(error.message);
  if (!lock.wasRequested) {
    output.info('this run has changed nothing');
    return error ? 1 : 0;
  }
  host.ignoreSignals();
  const leftovers = await cleanUp(run);
  output.info(`rebooted and back: ${finished.join(' ') || 'none'}`);
  for (const note of notes) output.info(note);
  for (const text of leftovers) output.warn(`left behind: ${text}`);
  if (leftovers.length === 0) output.info('left behind: nothing');
  return error || leftovers.length > 0 ? 1 : 0;
}

/** Unsets `noout` and releases the lock. It restores no member, because nobody has looked at the failure yet. */
async function cleanUp(run: Run): Promise<readonly string[]> {
  const { lock, options, record } = run;
  const { progress } = record.changes;
  const leftovers = progress ? [adviseOn(progress, options.client)] : [];
  const report = (state: string, remedy: string) => (error: unknown) =>
    void leftovers.push(`${state} (${asFailure(error).message}). ${remedy}`);
  const stillLocked = report('the lock may still be held', 'Use --resume to release it');
  const holder = await lock.holder().catch(stillLocked);
  // A run that has taken over the lock also relies on the flag.
  if (holder === 'other') return leftovers;
  await unsetOwnNoout(run).catch(report('noout may still be set', 'Use --resume, or run: ceph osd unset noout'));
  if (holder === 'self' && !record.isStored)
    await record.store().catch(report('the record of this run may be outdated', 'Use --resume'));
  if (holder) await lock.release().catch(stillLocked);
  return leftovers;
}

function adviseOn(progress: Progress, client: string): string {
  const byHand = isRestored(progress) ? '' : `, or run: ${client} cluster restore ${progress.member}`;
  return `${describeProgress(progress)}. Use --resume to finish it${byHand}`;
}
