import { thingId } from '../model/things.ts';
import { asFailure, Failure, failWith, NotYet, retry, SHORT_MS } from './attempts.ts';
import { setNoout } from './ceph.ts';
import { changeMember, listInstances, readEvacuation, readSettledStatus, readStatus } from './cluster.ts';
import { printYes, waitForYes } from './preflight.ts';
import type { Run } from './run.ts';
import { checkBoot, isNewBoot, openServer, pollBoot, type Server } from './server.ts';
import { advance, type Outcome, type Progress, resume, type Step } from './steps.ts';

type Action = (run: Run, progress: Progress, server: Server) => Promise<Outcome>;

/** Returns the time that `--until` leaves. @throws if there is none */
function requireTime({ host, options }: Run, member: string): number {
  const leftMs = options.lastStartMs - host.monotonic();
  if (leftMs <= 0) throw new Failure(`${member} was not started, because --until ${options.until} has passed`);
  return leftMs;
}

export async function requireStatus({ api }: Run, member: string, expected: string): Promise<void> {
  const status = await readStatus(api, member);
  if (status !== expected) throw new Failure(`${member} is ${status}, and not ${expected}`);
}

const ask: Action = async (run, { member }, server) => {
  const limitMs = Math.min(run.options.waitMs, requireTime(run, member));
  await checkBoot(run, server, member);
  const yes = await waitForYes(run, { member, limitMs }).catch(failWith(`${member} cannot be rebooted`));
  requireTime(run, member);
  // The loop must not end the maintenance of somebody else.
  await requireStatus(run, member, 'online');
  printYes(run, yes);
  await setNoout(run, yes.identity);
  return { running: yes.units.flatMap(({ thing, works }) => (works ? [thing] : [])) };
};

const evacuate: Action = async ({ api, host, options: { waitMs } }, { member }) => {
  const failed = `the evacuation of ${member} has failed`;
  if (await changeMember(api, member, 'evacuate', waitMs).catch(failWith(failed))) return {};
  if ((await retry(host, waitMs, () => readEvacuation(api, member))) === 'complete') return { mayHaveStopped: true };
  throw new Failure(`${failed}, and the server no longer has its operation`);
};

const confirm: Action = async (run, { boot: earlier, member }, server) => {
  const refused = failWith(`${member} cannot be rebooted after its evacuation`);
  const yes = await waitForYes(run, { member, limitMs: run.options.waitMs }).catch(refused);
  await setNoout(run, yes.identity);
  // After an interruption, the reboot may be under way.
  const boot = await retry(run.host, SHORT_MS, () => pollBoot(server)).catch(refused);
  await requireStatus(run, member, 'evacuated');
  return { boot, isRebooted: earlier !== undefined && isNewBoot(earlier, boot) };
};

const reboot: Action = async ({ host, options, record }, progress, server) => {
  const { boot, member } = progress;
  const refusal = await server.reboot();
  if (refusal !== undefined) {
    record.update({ progress: { ...progress, step: 'confirm' } });
    throw new Failure(`the reboot of ${member} was refused: ${refusal}`);
  }
  await retry(host, options.waitMs, async () => {
    // A server still answers for some seconds after the command.
    if (!boot || !isNewBoot(boot, await pollBoot(server))) throw new NotYet('it has not restarted');
  }).catch(failWith(`${member} has not come back within ${options.wait}`));
  return {};
};

const restore: Action = async ({ api, host, lock, options, output }, { mayHaveStopped, member }) => {
  let lastRefusal: string | undefined;
  await retry(host, options.waitMs, async (leftMs) => {
    if ((await readSettledStatus(api, member)) === 'online') return;
    await lock.verify();
    const result = await changeMember(api, member, 'restore', leftMs).catch(asFailure);
    if (result === true) return;
    const failure = result || new NotYet('the server no longer has the operation');
    if (failure instanceof NotYet && failure.message !== lastRefusal)
      output.info(`${member}: trying again after: ${failure.message}`);
    lastRefusal = failure.message;
    throw failure;
  }).catch(failWith(`the restore of ${member} has failed`));
  return { mayHaveStopped: mayHaveStopped || lastRefusal !== undefined };
};

/** LXD stops an instance before it notices that it cannot move it. The next attempt moves it, and leaves it stopped. */
const start: Action = async ({ api, lock, options, output }, { member, running }) => {
  const failures: string[] = [];
  for (const { name, project, status } of await listInstances(api)) {
    if (status !== 'Stopped' || !running.includes(thingId('instance', project, name))) continue;
    await lock.verify();
    output.info(`${member}: starting ${project}/${name}, which ran before the evacuation`);
    const path = `/1.0/instances/${encodeURIComponent(name)}/state?project=${encodeURIComponent(project)}`;
    const result = await api.operate('PUT', path, { action: 'start' }, options.waitMs).catch(asFailure);
    // The other instances are still worth starting.
    if (result instanceof Failure) failures.push(`${project}/${name} has not started: ${result.message}`);
  }
  if (failures.length > 0) throw new Failure(failures.join('; '));
  return {};
};

const recover: Action = async (run, { member, running }) => {
  const question = { member, limitMs: run.options.waitMs, expected: running };
  await waitForYes(run, question).catch(failWith(`the cluster has not recovered from the maintenance of ${member}`));
  return {};
};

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
    progress = advance(progress, await action(run, progress, server));
    await storeProgress(run, progress);
  }
  run.finished.push(first.member);
  output.info(`${first.member}: back after ${Math.round((host.monotonic() - startMs) / 1000)} s`);
}

async function storeProgress({ host, lock, options, record }: Run, progress: Progress | undefined): Promise<void> {
  const step = progress?.step;
  const update = () => record.update({ progress: step === 'ask' ? undefined : progress });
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
    const hasNewBoot = !isRebooted && boot !== undefined && isNewBoot(boot, await pollBoot(opened));
    return [opened, resume(left, await readEvacuation(run.api, member), hasNewBoot)] as const;
  }).catch(failWith(`cannot resume ${member}`));
  if (!progress.isRebooted) await checkBoot(run, server, member);
  await storeProgress(run, progress);
  await finishMember(run, server, progress);
}
