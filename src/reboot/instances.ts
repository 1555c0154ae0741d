import { thingId } from '../model/things.ts';
import { asFailure, Failure, failWith, NotYet, retry, SHORT_MS } from './attempts.ts';
import { type Instance, isUp, listInstances, nameOf, originOf, pathOf, readStatus } from './cluster.ts';
import { listUnrequestedStops } from './preflight.ts';
import type { Run } from './run.ts';
import { daemonsOf, isInstanceId, nameOfId, type Progress } from './steps.ts';

const idOf = ({ name, project }: Instance): string => thingId('instance', project, name);

const belongsTo = (member: string, instance: Instance): boolean =>
  instance.location === member || originOf(instance) === member;

/** An evacuation keeps this key. After a restore or a crash, it is the same as after a stop by the owner. */
const isMarkedRunning = ({ config }: Instance): boolean => config?.['volatile.last_state.power'] === 'RUNNING';

const listExpected = ({ others = [], running }: Progress) => new Set([...running.filter(isInstanceId), ...others]);

/** The instances by id. After a boot, the members need some seconds to report those of each other. */
function listReported({ api, host, options }: Run, progress: Progress) {
  const expected = listExpected(progress);
  const isUnreported = (instance: Instance) =>
    instance.status === 'Error' && (instance.location === progress.member || expected.has(idOf(instance)));
  const endMs = host.monotonic() + Math.min(SHORT_MS, options.waitMs);
  return retry(host, options.waitMs, async () => {
    const instances = await listInstances(api);
    if (host.monotonic() < endMs && instances.some(isUnreported)) throw new NotYet('some have no state');
    return new Map(instances.filter(({ ephemeral }) => !ephemeral).map((instance) => [idOf(instance), instance]));
  }).catch(failWith('cannot list the instances'));
}

/** Returns the instances that have run, and that their owner may not have stopped. The others become notes. */
async function findStopped(run: Run, progress: Progress, instances: ReadonlyMap<string, Instance>) {
  const { mayHaveStopped, member, running, stopped: stoppedBefore = running } = progress;
  const suspects = new Set(mayHaveStopped ? running : stoppedBefore);
  const stopped: string[] = [];
  const unexplained: string[] = [];
  for (const id of listExpected(progress)) {
    const instance = instances.get(id);
    if (!instance) run.notes.add(`${nameOfId(id)} ran before, and was deleted or renamed meanwhile`);
    if (!instance || isUp(instance)) continue;
    (suspects.has(id) || instance.status === 'Error' || isMarkedRunning(instance) ? stopped : unexplained).push(id);
  }
  const unrequested = unexplained.length > 0 ? await listUnrequestedStops(run, member) : [];
  for (const id of unexplained.filter((one) => !unrequested.includes(one))) run.notes.add(describeForeignStop(id));
  return [...stopped, ...unexplained.filter((id) => unrequested.includes(id))];
}

const describeForeignStop = (id: string): string =>
  `${nameOfId(id)} was stopped meanwhile, by its owner or from inside. It stays stopped`;

/**
 * Compares the instances of the cluster with the last listing, and updates those that must run. Called before and
 * after each evacuation and restore, because only the time of a stop distinguishes these operations from the owner.
 */
export async function reviewInstances(run: Run, progress: Progress): Promise<Progress> {
  const instances = await listReported(run, progress);
  const stopped = await findStopped(run, progress, instances);
  const running = [...daemonsOf(progress), ...stopped];
  const others: string[] = [];
  for (const [id, instance] of instances) {
    if (!isUp(instance)) continue;
    run.notes.delete(describeForeignStop(id));
    (belongsTo(progress.member, instance) ? running : others).push(id);
  }
  return { ...progress, running, stopped, others, mayHaveStopped: false };
}

/** Starts the stopped instances of a review, except on an evacuated member. @throws if any of them does not start */
export async function startStopped({ api, lock, options, output }: Run, { member, stopped = [] }: Progress) {
  if (stopped.length === 0) return;
  const isOnline = (await readStatus(api, member)) === 'online';
  const failures: string[] = [];
  for (const instance of await listInstances(api)) {
    if (isUp(instance) || !stopped.includes(idOf(instance)) || (instance.location === member && !isOnline)) continue;
    await lock.verify();
    const starting = `${member}: starting ${nameOf(instance)}, which ran before`;
    if (isMarkedRunning(instance)) output.info(starting);
    else output.warn(`${starting}. No request of its owner is known: stop it again if it should not run`);
    const path = pathOf(instance, '/state');
    const result = await api.operate('PUT', path, { action: 'start' }, options.waitMs).catch(asFailure);
    // The other instances are still worth starting.
    if (result instanceof Failure) failures.push(`${nameOf(instance)} has not started: ${result.message}`);
  }
  if (failures.length > 0) throw new Failure(failures.join('; '));
}

/** Judges the last review of a member. @throws if an instance that must run does not */
export async function requireRunning(run: Run, progress: Progress): Promise<void> {
  const { member, stopped = [] } = progress;
  if (stopped.length > 0) throw new Failure(`ran before, and not now: ${stopped.map(nameOfId).join(', ')}`);
  for (const instance of await listInstances(run.api)) {
    const note = `${nameOf(instance)} has not returned to ${member}. To bring it back, run: rackwatch-reboot ${member}`;
    if (originOf(instance) === member && instance.location !== member) run.notes.add(note);
    else run.notes.delete(note);
  }
}
