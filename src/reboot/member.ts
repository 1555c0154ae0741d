import { asFailure, Failure, failWith, NotYet, retry, SHORT_MS } from './attempts.ts';
import { setNoout } from './ceph.ts';
import { changeMember, listRunningOn, nameOf, readEvacuation, readSettledStatus } from './cluster.ts';
import { checkServer, requireStatus, waitUntilSafe } from './guards.ts';
import { requireRunning, reviewInstances, startStopped } from './instances.ts';
import { type Answer, printYes, waitForRecovery, waitForYes } from './preflight.ts';
import { hasRestarted, readSighting, waitForRestart } from './restart.ts';
import type { Run } from './run.ts';
import { openServer, type Server } from './server.ts';
import { advance, daemonsOf, isInstanceId, type Outcome, type Progress, resume, type Step } from './steps.ts';

type Action = (run: Run, progress: Progress, server: Server) => Promise<Outcome>;

/** How long the listing of the instances may delay the step that a yes allows. */
const MAX_YES_AGE_MS = 30_000;

const EVACUATION_REMEDY = 'Remove the cause first. If an instance cannot move, set its cluster.evacuate=stop';
const RESTORE_REMEDY =
  'Remove the cause first. To skip an instance, unset its volatile.evacuate.origin and volatile.last_state.power';

/** Returns the time that `--until` leaves. @throws if there is none */
function requireTime({ host, options }: Run, member: string): number {
  const leftMs = options.lastStartMs - host.monotonic();
  if (leftMs <= 0) throw new Failure(`${member} was not started, because --until ${options.until} has passed`);
  return leftMs;
}

/** The cleanup stores the result, if the step fails afterwards. */
async function review(run: Run, progress: Progress): Promise<Progress> {
  const reviewed = await reviewInstances(run, progress);
  run.record.update({ progress: reviewed });
  return reviewed;
}

async function requireYes(run: Run, member: string): Promise<Answer> {
  const limitMs = Math.min(run.options.waitMs, requireTime(run, member));
  const yes = await waitUntilSafe(run, member, limitMs).catch(failWith(`${member} cannot be rebooted`));
  requireTime(run, member);
  return yes;
}

const ask: Action = async (run, progress, server) => {
  const { member } = progress;
  await checkServer(run, server, member);
  const yes = await requireYes(run, member);
  const yesAtMs = run.host.monotonic();
  printYes(run, yes);
  await setNoout(run, yes.identity);
  const daemons = yes.units.filter(({ thing, works }) => works && !isInstanceId(thing)).map(({ thing }) => thing);
  const reviewed = await reviewInstances(run, {
    ...progress,
    running: [...new Set([...progress.running, ...daemons])],
  });
  if (run.host.monotonic() - yesAtMs > MAX_YES_AGE_MS) await requireYes(run, member);
  return reviewed;
};

const evacuate: Action = async (run, progress) => {
  const [{ api, host, options }, { member }] = [run, progress];
  const failed = `the evacuation of ${member} has failed`;
  const hasSucceeded = await changeMember(api, member, 'evacuate', options.waitMs).catch(
    failWith(failed, EVACUATION_REMEDY),
  );
  if (!hasSucceeded && (await retry(host, options.waitMs, () => readEvacuation(api, member))) !== 'complete')
    throw new Failure(`${failed}, and the server no longer has its operation`);
  return review(run, progress);
};

const confirm: Action = async (run, progress, server) => {
  const { member } = progress;
  const refused = failWith(`${member} cannot be rebooted after its evacuation`);
  // The yes can depend on an instance that has stopped on its new member. After the restore, it gets another attempt.
  await startStopped(run, progress).catch((error: unknown) => run.output.warn(asFailure(error).message));
  const yes = await waitForYes(run, { member, limitMs: run.options.waitMs }).catch(refused);
  await setNoout(run, yes.identity);
  // After an interruption, the reboot may be under way.
  const sighting = await retry(run.host, SHORT_MS, () => readSighting(run, server, member)).catch(refused);
  await requireStatus(run, member, 'evacuated');
  const remaining = await retry(run.host, MAX_YES_AGE_MS, () => listRunningOn(run.api, member)).catch(refused);
  if (remaining.length > 0) refused(new Failure(`it still runs ${remaining.map(nameOf).join(', ')}`));
  return { ...sighting, isRebooted: hasRestarted(progress, sighting) };
};

const reboot: Action = async (run, progress, server) => {
  const { member } = progress;
  const notRebooted = (reason: string): Failure => {
    run.record.update({ progress: { ...progress, step: 'confirm' } });
    return new Failure(reason);
  };
  const refusal = await server.reboot();
  if (refusal !== undefined) throw notRebooted(`the reboot of ${member} was refused: ${refusal}`);
  const isLate = failWith(`${member} has not come back within ${run.options.wait}`);
  if (await waitForRestart(run, server, progress).catch(isLate)) return {};
  const remedy = 'Look after that host, and correct ssh or --reboot';
  throw notRebooted(`another host was rebooted: the API of ${member} shows no restart. ${remedy}`);
};

const restore: Action = async (run, progress) => {
  const [{ api, host, options, output }, { member }] = [run, progress];
  let [current, lastRefusal] = [progress, ''];
  await retry(host, options.waitMs, async (leftMs) => {
    if ((await readSettledStatus(api, member)) === 'online') return;
    current = { ...(await review(run, current)), mayHaveStopped: true };
    await storeProgress(run, current);
    const result = await changeMember(api, member, 'restore', leftMs).catch(asFailure);
    if (result === true) return;
    const failure = result || new NotYet('the server no longer has the operation');
    if (failure instanceof NotYet && failure.message !== lastRefusal)
      output.info(`${member}: trying again after: ${failure.message}`);
    lastRefusal = failure.message;
    throw failure;
  }).catch(failWith(`the restore of ${member} has failed`, RESTORE_REMEDY));
  return { ...current, mayHaveStopped: true };
};

/** LXD stops an instance before it notices that it cannot move it. The next attempt moves it, and leaves it stopped. */
const start: Action = async (run, progress) => {
  const reviewed = await review(run, progress);
  await startStopped(run, reviewed);
  return reviewed;
};

const recover: Action = async (run, progress) => {
  const { member } = progress;
  const notRecovered = failWith(`the cluster has not recovered from the maintenance of ${member}`);
  await waitForRecovery(run, { member, limitMs: run.options.waitMs, expected: daemonsOf(progress) }).catch(
    notRecovered,
  );
  await requireRunning(run, await review(run, progress)).catch(notRecovered);
  return {};
};

/** A failed operation leaves instances stopped, on Incus 6.0 all that it has not moved. They need not wait for a person. */
async function repairAfter(run: Run, step: Step): Promise<void> {
  const { progress } = run.record.changes;
  if (!progress || step === 'reboot') return;
  await readSettledStatus(run.api, progress.member);
  const reviewed = await review(run, progress);
  if (step !== 'evacuate' && step !== 'restore') return;
  await startStopped(run, reviewed).finally(() => review(run, reviewed));
}

const actions: Readonly<Record<Step, readonly [title: string, action: Action]>> = {
  ask: ['asking before the evacuation', ask],
  evacuate: ['evacuating', evacuate],
  confirm: ['asking before the reboot', confirm],
  reboot: ['rebooting', reboot],
  restore: ['restoring', restore],
  start: ['looking for stopped instances', start],
  recover: ['waiting for all that it ran', recover],
};

/** Takes a member through its remaining steps. */
export async function finishMember(run: Run, server: Server, first: Progress): Promise<void> {
  const { host, output } = run;
  const startMs = host.monotonic();
  let progress: Progress | undefined = first;
  while (progress) {
    const [title, action]: (typeof actions)[Step] = actions[progress.step];
    output.info(`${first.member}: ${title}`);
    const outcome: Outcome | Failure = await action(run, progress, server).catch(asFailure);
    if (outcome instanceof Failure) {
      await repairAfter(run, progress.step).catch((error: unknown) => output.warn(asFailure(error).message));
      throw outcome;
    }
    progress = advance(progress, outcome);
    await storeProgress(run, progress);
  }
  run.finished.push(first.member);
  output.info(`${first.member}: back after ${Math.round((host.monotonic() - startMs) / 1000)} s`);
}

async function storeProgress({ host, lock, options, record }: Run, progress: Progress | undefined): Promise<void> {
  const step = progress?.step;
  const update = () => record.update({ progress });
  // These steps must not begin late, because their yes would be old. Before others, the API may still be starting.
  const restsOnYes = step === 'evacuate' || step === 'reboot';
  if (!restsOnYes) update();
  await retry(host, restsOnYes ? 0 : options.waitMs, async () => {
    await lock.verify();
    update();
    await record.store();
  });
}

/** Finds out how far an earlier run has got with a member, and finishes it. */
export async function resumeMember(run: Run, left: Progress): Promise<void> {
  const { boot, isRebooted, member } = left;
  run.output.info(`${member}: resuming when it answers and its operations have ended`);
  const [server, progress] = await retry(run.host, run.options.waitMs, async () => {
    const opened = await openServer(run, member);
    const hasNewBoot = !isRebooted && boot !== undefined && hasRestarted(left, await readSighting(run, opened, member));
    return [opened, resume(left, await readEvacuation(run.api, member), hasNewBoot)] as const;
  }).catch(failWith(`cannot resume ${member}`));
  if (progress.step === 'confirm') await checkServer(run, server, member);
  const reviewed = await review(run, progress);
  await storeProgress(run, reviewed);
  await finishMember(run, server, reviewed);
}
