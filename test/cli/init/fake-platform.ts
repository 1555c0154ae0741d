import { onTestFinished } from 'vitest';
import { httpOnSocket } from '../../support/fakes/http-on-socket.ts';

export const members = ['m1', 'm2', 'm3'];
export const apiHosts = ['192.0.2.11', '192.0.2.12', '192.0.2.13'];

interface Network {
  readonly name: string;
  readonly type: string;
  readonly project?: string;
  readonly config?: object;
  /** Keys that the servers only return for one network on one member. */
  readonly ofMember?: (member: string) => object;
}

export interface Platform {
  readonly server?: 'lxd' | 'incus';
  readonly osName?: string;
  readonly config?: object;
  readonly pools?: readonly object[];
  readonly networks?: readonly Network[];
  /** States of the devices of the member with this number. Those with `_` are not listed, as on IncusOS. */
  readonly devices?: (number: number) => Readonly<Record<string, object>>;
  readonly instances?: readonly {
    readonly name: string;
    readonly location: string;
    readonly address: string;
    readonly type?: string;
  }[];
  /** `HOST:PORT` at which the API of the member with this number listens. */
  readonly listensOn?: (number: number) => readonly string[];
  /** Whether the server is too busy for this request. */
  readonly fails?: (url: string) => boolean;
}

export const withAddresses = (...addresses: readonly string[]) => ({
  mtu: 1500,
  addresses: addresses.map((text) => ({ address: text.split('/')[0], netmask: text.split('/')[1], scope: 'global' })),
});

/** The requests of `init` to a cluster of three, on a unix socket. @returns the endpoint */
export async function startPlatform(platform: Platform): Promise<string> {
  const { close, endpoint } = await httpOnSocket((request, response) => {
    if (platform.fails?.(request.url ?? ''))
      return void response.writeHead(500).end('{"type":"error","error":"context deadline exceeded","error_code":500}');
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://lxd');
    const metadata =
      answerNetworks(platform, pathname, searchParams) ??
      answer(platform, pathname, searchParams.get('target') ?? 'm1');
    response.statusCode = metadata === undefined ? 404 : 200;
    response.end(JSON.stringify({ type: metadata === undefined ? 'error' : 'sync', metadata: metadata ?? null }));
  });
  onTestFinished(close);
  return endpoint;
}

function answer(
  { config = {}, instances = [], listensOn, networks = [], osName, pools = [], server = 'lxd' }: Platform,
  path: string,
  member: string,
) {
  const addresses = listensOn?.(members.indexOf(member) + 1);
  const environment = {
    server,
    addresses,
    server_clustered: true,
    server_name: member,
    server_version: '6.9',
    os_name: osName,
  };
  const answers: Readonly<Record<string, unknown>> = {
    '/1.0': { auth: 'trusted', api_extensions: [], config, environment },
    '/1.0/cluster/members': members.map((name, i) => ({
      server_name: name,
      url: `https://${apiHosts[i]}:8443`,
      status: 'Online',
    })),
    '/1.0/instances/frr1/files': ['frr.conf'],
    '/1.0/storage-pools': pools,
    '/1.0/projects': networks.flatMap(({ project }) =>
      project ? { name: project, config: { 'features.networks': 'true' } } : [],
    ),
    '/1.0/instances': instances.map((instance) => ({ ...instance, project: 'internal', status: 'Running' })),
    ...Object.fromEntries(
      instances.map(({ address, name }) => [
        `/1.0/instances/${name}/state`,
        { network: { eth0: withAddresses(address) } },
      ]),
    ),
  };
  return answers[path];
}

function answerNetworks({ devices, networks = [] }: Platform, path: string, query: URLSearchParams) {
  const member = query.get('target') ?? 'm1';
  const states = devices?.(members.indexOf(member) + 1) ?? {};
  const project = query.get('project') ?? 'default';
  const managed = networks.filter((network) => (network.project ?? 'default') === project);
  const unmanaged = Object.entries(project === 'default' ? states : {})
    .filter(([name]) => !name.startsWith('_'))
    .map(([name, state]) => ({ name, type: 'bridge' in state ? 'bridge' : 'physical', managed: false }));
  const listed = [...managed.map((network) => ({ ...network, managed: true })), ...unmanaged];
  if (path === '/1.0/networks') return query.has('recursion') ? listed : listed.map(({ name }) => `${path}/${name}`);
  const [, name = '', isState] = /^\/1\.0\/networks\/([^/]+)(\/state)?$/.exec(path) ?? [];
  if (isState) return states[name];
  const network = managed.find((known) => known.name === name);
  return network && { ...network, managed: true, config: { ...network.config, ...network.ofMember?.(member) } };
}

/** The metadata in the page of an active manager, with a monitor, a manager and an OSD on each host. */
export const managerPage = (hosts: Readonly<Record<string, string>>): string =>
  Object.entries(hosts)
    .flatMap(([hostname, address], index) => [
      `ceph_mon_metadata{ceph_daemon="mon.${hostname}",hostname="${hostname}",public_addr="${address}",rank="${index}"} 1.0`,
      `ceph_mgr_metadata{ceph_daemon="mgr.${hostname}",hostname="${hostname}"} 1.0`,
      `ceph_osd_metadata{ceph_daemon="osd.${index}",cluster_addr="${address}",hostname="${hostname}",public_addr="${address}"} 1.0`,
    ])
    .join('\n');
