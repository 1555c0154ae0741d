import { asFailure, Failure, failWith } from './attempts.ts';
import { readWatchedCeph } from './ceph.ts';
import { listMembers, readServer, readStatus } from './cluster.ts';
import { checkServer, refuseOwnHost, waitUntilSafe } from './guards.ts';
import { requireRunning, reviewInstances } from './instances.ts';
import { LOCK_PROFILE } from './lock.ts';
import { finishMember, resumeMember } from './member.ts';
import { memberName } from './options.ts';
import { printYes, requireSameCluster, waitForRecovery } from './preflight.ts';
import { type Changes, forgetCommand } from './record.ts';
import type { Run } from './run.ts';
import { openServer, type Server } from './server.ts';
import { begin, daemonsOf, describeProgress, type Progress, resume } from './steps.ts';

/** Reboots the members one after the other. The caller cleans up. */
export async function rebootMembers(run: Run): Promise<void> {
  const { lock, options, record } = run;
  const members = await selectMembers(run);
  const { abandoned, left, stored } = await findLeftovers(run);
  const affected = left.progress ? [left.progress.member, ...members] : members;
  await refuseOwnHost(run, left.progress?.isRebooted ? members : affected);
  if (options['dry-run']) return rehearse(run, members);
  // A restore and a start need no yes, and the earlier run can have stopped rackwatch.
  if (!left.progress && members[0] !== undefined) await requireSameCluster(run, members[0]);

  await lock.acquire(abandoned);
  if (JSON.stringify(await record.read()) !== JSON.stringify(stored))
    throw new Failure('another reboot has run meanwhile. Try again');
  record.update(left);
  if (left.progress) await resumeMember(run, left.progress);
  for (const member of members.filter((name) => name !== left.progress?.member)) {
    const server = await openIfDue(run, member);
    if (server) await finishMember(run, server, begin(member));
  }
}

async function selectMembers({ api, certificates, client, options }: Run): Promise<readonly string[]> {
  const { environment } = await readServer(api).catch(failWith(`${client} cannot read the cluster (see --client)`));
  if (!environment.server_clustered) throw new Failure(`the server of ${client} is not a member of a cluster`);
  certificates.add(environment.certificate_fingerprint);
  const names = (await listMembers(api)).map(({ server_name: name }) => name).sort();
  const selected = options.all ? names : options.members;
  for (const name of selected) {
    if (!names.includes(name)) throw new Failure(`there is no member ${name}; there are: ${names.join(', ')}`);
    if (!memberName.test(name)) throw new Failure(`the name of the member ${name} is not safe in a command`);
  }
  return selected;
}

/** Prints what an earlier run has left. @throws if that needs `--resume`, or if the run may be active */
async function findLeftovers(run: Run) {
  const { api, lock, options, output, record } = run;
  const stored = await record.read();
  const { noout, progress } = stored;
  if (progress) output.warn(`from another run: ${describeProgress(progress)}`);
  if (noout) output.warn('from another run: noout may be set');
  const abandoned = await lock.findAbandoned();
  if (abandoned) output.warn(`from another run: the lock of ${abandoned.label}, which has ended`);
  const status = progress && (await readStatus(api, progress.member));
  const left: Changes = { noout, progress: status === 'removed' ? undefined : progress };
  if (options.resume) return { abandoned, left, stored };
  if (abandoned || noout || (left.progress && status !== 'online'))
    throw new Failure('an earlier run has not finished. Use --resume to finish its member and clean up');
  if (left.progress) await requireRecovery(run, left.progress);
  return { abandoned, left: {}, stored };
}

/** For a member that is online again: after a restore by hand, or after a failed evacuation. */
async function requireRecovery(run: Run, left: Progress): Promise<void> {
  const [{ client, options }, { member }] = [run, left];
  try {
    await requireRunning(run, await reviewInstances(run, resume(left, 'online', false)));
    await waitForRecovery(run, { member, limitMs: options['dry-run'] ? 0 : options.waitMs, expected: daemonsOf(left) });
  } catch (error) {
    const remedy = `Use --resume, or forget that run with: ${forgetCommand(client)}`;
    throw new Failure(`${member} has not recovered: ${asFailure(error).message}. ${remedy}`);
  }
  run.output.info(`${member} has recovered since`);
}

async function openIfDue(run: Run, member: string): Promise<Server | undefined> {
  const server = await openServer(run, member).catch(failWith(`${member} does not answer`));
  if (!run.options['if-needed'] && !run.options['needs-reboot']) return server;
  if (await server.needsReboot().catch(failWith(`cannot find out whether ${member} needs a reboot`))) return server;
  run.output.info(`${member}: needs no reboot`);
  return undefined;
}

async function rehearse(run: Run, members: readonly string[]): Promise<void> {
  run.output.info(`would lock the cluster with the profile ${LOCK_PROFILE}`);
  const refused: string[] = [];
  for (const member of members) {
    const failure = await rehearseMember(run, member).catch(asFailure);
    if (!failure) continue;
    run.output.warn(`${member}: no: ${failure.message}`);
    refused.push(member);
  }
  if (refused.length > 0) throw new Failure(`cannot be rebooted now: ${refused.join(' ')}`);
}

async function rehearseMember(run: Run, member: string): Promise<undefined> {
  const server = await openIfDue(run, member);
  if (!server) return;
  await checkServer(run, server, member);
  const yes = await waitUntilSafe(run, member, 0);
  const setsNoout = !run.options['no-ceph'] && !(await readWatchedCeph(run.host, yes.identity)).hasNoout;
  printYes(run, yes);
  run.output.info(
    `${member}: would ${setsNoout ? 'set noout, ' : ''}evacuate, reboot and restore. The reboot is: ${server.rebootAction}`,
  );
}
