import { plainText } from '../engine/plain-text.ts';
import { createApi } from './api.ts';
import { asFailure } from './attempts.ts';
import { unsetOwnNoout } from './ceph.ts';
import { readStatus } from './cluster.ts';
import type { Host } from './host.ts';
import { Lock } from './lock.ts';
import { type Options, parseOptions, usage } from './options.ts';
import type { Output } from './output.ts';
import { chooseClient } from './preflight.ts';
import { ChangeRecord, forgetCommand } from './record.ts';
import { rebootMembers } from './round.ts';
import type { Run } from './run.ts';
import { describeProgress, isEvacuated, nameOfId, type Progress } from './steps.ts';

const UNCHANGED = 'this run has changed nothing';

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
  const client = await chooseClient({ host, options, output }).catch((cause: Error) => cause);
  if (client instanceof Error) {
    output.error(client.message);
    output.info(UNCHANGED);
    return 1;
  }
  const api = createApi(host, client);
  return execute({
    ...{ options, client, host, output, api },
    lock: new Lock(api, host, client),
    record: new ChangeRecord(api, host),
    certificates: new Set(),
    finished: [],
    notes: new Set(),
  });
}

async function execute(run: Run): Promise<number> {
  const { finished, host, lock, notes, output } = run;
  const error = await rebootMembers(run).catch((cause: Error) => cause);
  if (error) output.error(error.message);
  if (!lock.wasRequested) {
    for (const note of notes) output.warn(note);
    output.info(UNCHANGED);
    return error ? 1 : 0;
  }
  host.ignoreSignals();
  const leftovers = await cleanUp(run);
  output.info(`rebooted and back: ${finished.join(' ') || 'none'}`);
  for (const note of notes) output.warn(note);
  for (const text of leftovers) output.warn(`left behind: ${text}`);
  if (leftovers.length === 0) output.info('left behind: nothing');
  return error || leftovers.length > 0 ? 1 : 0;
}

/** Unsets `noout` and releases the lock. It restores no member, because nobody has looked at the failure yet. */
async function cleanUp(run: Run): Promise<readonly string[]> {
  const { lock, record } = run;
  const { progress } = record.changes;
  const leftovers: string[] = [];
  const report = (state: string, remedy: string) => (error: unknown) =>
    void leftovers.push(`${state} (${asFailure(error).message}). ${remedy}`);
  const stillLocked = report('the lock may still be held', 'Use --resume to release it');
  const holder = await lock.holder().catch(stillLocked);
  if (progress) leftovers.unshift(...(await adviseOn(run, progress, holder !== undefined)));
  // A run that has taken over the lock also relies on the flag.
  if (holder === 'other') return leftovers;
  await unsetOwnNoout(run).catch(report('noout may still be set', 'Use --resume, or run: ceph osd unset noout'));
  if (holder === 'self' && !record.isStored)
    await record.store().catch(report('the record of this run may be outdated', 'Use --resume'));
  if (holder) await lock.release().catch(stillLocked);
  return leftovers;
}

/** Most releases put a member online after a failed evacuation, and then refuse to restore it. */
async function adviseOn({ api, client }: Run, progress: Progress, isApiUp: boolean): Promise<readonly string[]> {
  const { mayHaveStopped, member, step, stopped = [] } = progress;
  // An evacuation that still runs can end in either state.
  const isSettled = isApiUp && step === 'evacuate' && !mayHaveStopped;
  const canRestore = isSettled
    ? (await readStatus(api, member).catch(asFailure)) === 'evacuated'
    : isEvacuated(progress);
  let remedy = 'Use --resume to finish it';
  if (step === 'reboot') remedy = 'Use --resume once it answers, or after its removal from the cluster';
  else if (canRestore) remedy += `, or run: ${client} cluster restore ${member}`;
  else if (step !== 'evacuate') remedy += `, or accept this state with: ${forgetCommand(client)}`;
  return [
    ...stopped.map((id) => `${nameOfId(id)} was stopped at the last check`),
    `${describeProgress(progress)}. ${remedy}`,
  ];
}
