import * as z from 'zod';
import { preventsMigration } from '../protocols/lxd/migration.ts';
import { addressesOf, hostOf, listDaemonAddresses } from './addresses.ts';
import { Failure, failWith, NotYet, retry } from './attempts.ts';
import {
  type Instance,
  listInstances,
  listMembers,
  listRunningOn,
  nameOf,
  pathOf,
  readServer,
  readStatus,
} from './cluster.ts';
import { type Answer, waitForYes } from './preflight.ts';
import type { Run } from './run.ts';
import type { Server } from './server.ts';

const ownHostFailure = (member: string, evidence: string): Failure =>
  new Failure(
    `the reboot of ${member} would end this run: this host ${evidence}. Run it outside the cluster, or name the other members`,
  );

export async function refuseOwnHost({ api, host }: Run, members: readonly string[]): Promise<void> {
  const own = [host.name, host.name.replace(/\..*/, ''), ...host.addresses].map((name) => name.toLowerCase());
  const isOwn = (name: string) => own.includes(name.toLowerCase());
  for (const { server_name: name, url } of await listMembers(api)) {
    const match = [name, hostOf(url)].find(isOwn);
    if (match && members.includes(name)) throw ownHostFailure(name, `is ${match}`);
  }
  for (const { config, location, name, project, status } of await listInstances(api)) {
    const hasOwnMac = Object.entries(config ?? {}).some(([key, value]) => key.endsWith('.hwaddr') && isOwn(value));
    if (hasOwnMac && status !== 'Stopped' && members.includes(location))
      throw ownHostFailure(location, `is its instance ${project}/${name}`);
  }
}

/** Proves that the reboot reaches the member, that a new boot can be detected, and that it will not end this process. */
export async function checkServer({ host }: Run, server: Server, member: string): Promise<void> {
  const boot = await server
    .readBoot()
    .catch(failWith(`cannot read the boot id or the uptime of ${member} (see --boot-id)`));
  await server.verify();
  if ('id' in boot && boot.id === host.bootId) throw ownHostFailure(member, 'has its boot id');
}

export async function requireStatus({ api }: Run, member: string, expected: string): Promise<void> {
  const status = await readStatus(api, member);
  if (status !== expected) throw new Failure(`${member} is ${status}, and not ${expected}`);
}

/** Waits for a yes, and adds the conditions that need the instances of all projects. */
export function waitUntilSafe(run: Run, member: string, limitMs: number): Promise<Answer> {
  let printed = '';
  return retry(run.host, limitMs, async (leftMs) => {
    // While one runs that rackwatch cannot see, each question would make it read all systems.
    if (printed) refuseEphemeral(await listRunningOn(run.api, member));
    const yes = await waitForYes(run, { member, limitMs: leftMs });
    // The loop must not end the maintenance of somebody else.
    await requireStatus(run, member, 'online');
    const instances = await listRunningOn(run.api, member);
    await refuseOwnRackwatch(run, yes, instances);
    refuseEphemeral(instances);
    return yes;
  });

  function refuseEphemeral(instances: readonly Instance[]): void {
    const instance = instances.find(({ ephemeral }) => ephemeral);
    if (!instance) return;
    const cause = `the evacuation would delete the ephemeral instance ${nameOf(instance)}`;
    if (cause !== printed && limitMs > 0) run.output.info(`${member}: waiting because ${cause}`);
    printed = cause;
    throw new NotYet(cause);
  }
}

const interfaceSchema = z.object({
  hwaddr: z.string().default(''),
  addresses: z.array(z.object({ address: z.string() })).nullish(),
});
const fullInstanceSchema = z.object({
  state: z.object({ network: z.record(z.string(), interfaceSchema).nullish() }).nullish(),
});

async function hasAnyAddress({ api }: Run, instance: Instance, wanted: readonly string[]): Promise<boolean> {
  const { state } = await api.get(`${pathOf(instance)}&recursion=1`, fullInstanceSchema);
  return Object.entries(state?.network ?? {}).some(
    ([name, { addresses, hwaddr }]) =>
      name !== 'lo' && (wanted.includes(hwaddr) || addresses?.some(({ address }) => wanted.includes(address))),
  );
}

/** The second yes would never come. */
async function refuseOwnRackwatch(run: Run, { identity, member, stops }: Answer, instances: readonly Instance[]) {
  const { api, host, options } = run;
  const [option, url] = options.source;
  if (option === '--config') return;
  const asked = url ? await addressesOf(host, url) : [];
  const { server } = (await readServer(api)).environment;
  // A proxy device listens on the member that runs its instance.
  const isAskedAtMember = (await listDaemonAddresses(api, member)).some((address) => asked.includes(address));
  for (const instance of instances) {
    const name = nameOf(instance);
    const isStopped = stops.includes(name) || isPinned(instance, server);
    if (!isStopped && !isAskedAtMember) continue;
    if (!(await hasAnyAddress(run, instance, [...(identity.macAddresses ?? []), ...asked]))) continue;
    const effect = isStopped ? `stop ${name}` : `take the address of --url from ${name}`;
    const remedy = 'Let it move (cluster.evacuate) with an address of its own, use --config, or name the other members';
    throw new Failure(`the evacuation would ${effect}, in which rackwatch answers. ${remedy}`);
  }
}

/** For the instances that a restricted certificate hides from rackwatch. */
function isPinned({ expanded_config: config, expanded_devices: devices }: Instance, server: string): boolean {
  const policy = config?.['cluster.evacuate'] || 'auto';
  if (policy !== 'auto') return policy.endsWith('stop');
  return Object.values(devices ?? {}).some((device) => preventsMigration(device, server));
}
