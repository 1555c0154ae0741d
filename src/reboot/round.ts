import { asFailure, Failure, failWith } from './attempts.ts';
import { readWatchedCeph } from './ceph.ts';
import { listInstances, listMembers, readServer, readStatus } from './cluster.ts';
import { LOCK_PROFILE, SCRIPT_KEY } from './lock.ts';
import { finishMember, requireStatus, resumeMember } from './member.ts';
import { memberName } from './options.ts';
import { printYes, requireSameCluster, waitForYes } from './preflight.ts';
import { type Changes, RECORD_PROFILE } from './record.ts';
import type { Run } from './run.ts';
import { checkBoot, openServer, ownHostFailure, type Server } from './server.ts';
import { begin, describeProgress, type Progress } from './steps.ts';

/** Reboots the members one after the other. The caller cleans up. */
export async function rebootMembers(run: Run): Promise<void> {
  const { lock, options, record } = run;
  const members = await selectMembers(run);
  const { abandoned, left, stored } = await findLeftovers(run);
  const affected = left.progress ? [left.progress.member, ...members] : members;
  await refuseOwnHost(run, left.progress?.isRebooted ? members : affected);
  if (options['dry-run']) return rehearse(run, members);
  if (affected[0] !== undefined) await requireSameCluster(run, affected[0]);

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

async function selectMembers({ api, certificates, options }: Run): Promise<readonly string[]> {
  const { environment } = await readServer(api).catch(
    failWith(`${options.client} cannot read the cluster (see --client)`),
  );
  if (!environment.server_clustered) throw new Failure(`the server of ${options.client} is not a member of a cluster`);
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

/** For a member that the operator has restored by hand. */
async function requireRecovery(run: Run, { member, running }: Progress): Promise<void> {
  const { client, 'dry-run': isDryRun, waitMs } = run.options;
  const result = await waitForYes(run, { member, limitMs: isDryRun ? 0 : waitMs, expected: running }).catch(asFailure);
  const remedy = `Use --resume, or forget that run with: ${client} profile delete ${RECORD_PROFILE} --project default`;
  if (result instanceof Failure) throw new Failure(`${member} has not recovered: ${result.message}. ${remedy}`);
  run.output.info(`${member} has recovered since`);
}

async function refuseOwnHost({ api, host }: Run, members: readonly string[]): Promise<void> {
  const own = [host.name, host.name.replace(/\..*/, ''), ...host.addresses].map((name) => name.toLowerCase());
  const isOwn = (name: string) => own.includes(name.toLowerCase());
  for (const { server_name: name, url } of await listMembers(api)) {
    const match = [name, url.replace(/^https:\/\/\[?|\]?:\d+$/g, '')].find(isOwn);
    if (match && members.includes(name)) throw ownHostFailure(name, `is ${match}`);
  }
  for (const { config, location, name, project, status } of await listInstances(api)) {
    const hasOwnMac = Object.entries(config ?? {}).some(([key, value]) => key.endsWith('.hwaddr') && isOwn(value));
    if (hasOwnMac && status !== 'Stopped' && members.includes(location))
      throw ownHostFailure(location, `is its instance ${project}/${name}`);
  }
}

async function openIfDue(run: Run, member: string): Promise<Server | undefined> {
  const server = await openServer(run, member).catch(failWith(`${member} does not answer`));
  if (!run.options['if-needed'] && !run.options['needs-reboot']) return server;
  if (await server.needsReboot().catch(failWith(`cannot find out whether ${member} needs a reboot`))) return server;
  run.output.info(`${member}: needs no reboot`);
  return undefined;
}

async function rehearse(run: Run, members: readonly string[]): Promise<void> {
  run.output.info(`would lock the cluster with the profile ${LOCK_PROFILE} and the key ${SCRIPT_KEY}`);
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
  await checkBoot(run, server, member);
  const yes = await waitForYes(run, { member, limitMs: 0 });
  await requireStatus(run, member, 'online');
  const setsNoout = !run.options['no-ceph'] && !(await readWatchedCeph(run.host, yes.identity)).hasNoout;
  printYes(run, yes);
  run.output.info(
    `${member}: would ${setsNoout ? 'set noout, ' : ''}evacuate, reboot and restore. The reboot is: ${server.rebootAction}`,
  );
}
