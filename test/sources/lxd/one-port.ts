import { connect, createServer } from 'node:net';
import { expect, onTestFinished } from 'vitest';
import { listen } from '../../../src/demo/server.ts';
import { run, until } from '../../support/labs/lab.ts';
import type { Page } from '../../support/labs/page.ts';
import { start } from '../../support/labs/process.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';
import { temporaryFile } from '../../support/temporary.ts';

/** A real cluster of m1, m2 and m3 with six running instances. */
interface Cluster {
  readonly source: 'lxd' | 'incus';
  readonly settings: object;
  /** The address of m1. */
  readonly endpoint: string;
  namespaceOf(member: string): string;
  kill(member: 'm3'): Promise<unknown>;
  restart(): Promise<unknown>;
}

const NAMESPACE = 'rw-outside';

const ip = (command: string) => run('ip', command.split(' '));

/** Creates a network whose gateway drops all packets, like a firewall in front of the cluster network. */
async function createOutside(): Promise<void> {
  await ip(`netns add ${NAMESPACE}`);
  onTestFinished(async () => void (await ip(`netns delete ${NAMESPACE}`)));
  for (const command of [
    'link add out type veth peer name void',
    ...['lo', 'out', 'void'].map((device) => `link set ${device} up`),
    'address add 192.0.2.2/24 dev out',
    'neighbour add 192.0.2.1 lladdr 02:00:00:00:00:01 dev out',
    'route add default via 192.0.2.1',
  ])
    await ip(`-n ${NAMESPACE} ${command}`);
}

/** Forwards 127.0.0.1:8443 of that network to the endpoint. Returns a function that also ends the open connections. */
async function forwardPort(endpoint: string): Promise<() => Promise<unknown>> {
  const { hostname, port } = new URL(endpoint);
  const socket = temporaryFile('port');
  const server = createServer((client) => {
    const daemon = connect(Number(port), hostname).on('error', () => client.destroy());
    client.on('error', () => undefined).on('close', () => daemon.destroy());
    client.pipe(daemon).pipe(client);
  });
  const relay = await listen(server, socket);
  const listener = ['socat', 'TCP-LISTEN:8443,bind=127.0.0.1,fork,reuseaddr', `UNIX:${socket}`];
  const socat = start('port', 'ip', ['netns', 'exec', NAMESPACE, ...listener]);
  await until(async () => (await ip(`netns exec ${NAMESPACE} ss -Hltn`)).includes(':8443'), { what: 'the port' });
  let closed: Promise<unknown> | undefined;
  const close = () => (closed ??= socat.stop().then(relay.close));
  onTestFinished(async () => void (await close()));
  return close;
}

/** Gives m1 and m2 a device that no other member has. */
async function addOwnDevices({ namespaceOf }: Cluster): Promise<void> {
  for (const member of ['m1', 'm2']) {
    await ip(`-n ${namespaceOf(member)} link add own-${member} up type bridge`);
    onTestFinished(async () => void (await ip(`-n ${namespaceOf(member)} link delete own-${member}`)));
  }
}

const readAll = (rackwatch: Rackwatch, { source }: Cluster): Promise<Page> =>
  rackwatch.scrapeUntil(
    'all members are read',
    (page) =>
      page.find('rackwatch_collector_success').every(({ value }) => value === 1) &&
      page.labelValues(`${source}_procs_total`, 'name').length === 6,
  );

const listReachable = (page: Page): string =>
  ['m1', 'm2', 'm3'].map((member) => page.value('rackwatch_member_reachable', { member })).join();

/** Reads the cluster from a host that only reaches one forwarded port, then loses that port, and then a member. */
export async function expectReadThroughOnePort(cluster: Cluster): Promise<void> {
  const { endpoint, settings, source } = cluster;
  await Promise.all([createOutside(), addOwnDevices(cluster)]);
  const closePort = await forwardPort(endpoint);
  const links = ['own-m2', 'own-*'].map((device) => ({ device, role: 'wan' }));
  const keys = { ...settings, endpoints: ['https://127.0.0.1:8443'], links, min_age: '0s', timeout: '20s' };
  const rackwatch = await startRackwatch({ sources: { [source]: keys } }, NAMESPACE);
  onTestFinished(async () => void (await rackwatch.stop()));

  const page = await readAll(rackwatch, cluster);
  const membersOf = (family: string) => page.find(family).map(({ labels }) => `${labels.name} ${labels.member}`);
  expect(membersOf(`${source}_procs_total`).sort()).toEqual(membersOf(`${source}_instance_info`).sort());
  const devices = page.find(`${source}_link_up`).map(({ labels }) => `${labels.member} ${labels.device}`);
  expect(devices.sort()).toEqual(['m1 own-m1', 'm2 own-m2']);

  await closePort();
  await rackwatch.scrapeUntil('no member is read', (current) => listReachable(current) === '0,0,0');
  await until(async () => (await rackwatch.verdict()).sentence.includes('no endpoint'), { what: 'the finding' });
  // The LXD lab is always degraded, because one of its certificates has expired.
  const incidents = (await rackwatch.verdict()).incidents.filter(({ state }) => state !== 'degraded');
  expect(incidents.map(({ cause, state }) => [cause.check, state])).toEqual([['ClusterSilent', 'unknown']]);
  await forwardPort(endpoint);
  await readAll(rackwatch, cluster);

  try {
    await cluster.kill('m3');
    await rackwatch.verdictUntil('broken', 'MemberOffline', 150_000);
    await rackwatch.scrapeUntil('only m3 is unreachable', (current) => listReachable(current) === '1,1,0');
  } finally {
    await cluster.restart();
  }
}
