import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer as createHttpServer, type RequestListener, type Server } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { createIdentity } from '../../../src/self-signed.ts';
import { configFile } from '../program.ts';
import { withAddresses } from './fake-platform.ts';

const identity = await createIdentity({ commonName: 'cluster', usage: 'server', hosts: ['cluster'] });
const client = await createIdentity({ commonName: 'rackwatch', usage: 'client' });

export interface ChangingMember {
  name: string;
  /** Where its API and its node_exporter listen. */
  host: string;
  /** Its cluster address, if that is on a network which the tests don't reach. */
  meshHost?: string;
  isDown?: boolean;
}

const nodePage =
  '# TYPE node_boot_time_seconds gauge\nnode_boot_time_seconds 1\n# TYPE node_load1 gauge\nnode_load1 1\n';

/** Three empty members on their own loopback addresses. After a change of `state`, call `apply`. */
export async function startChangingCluster() {
  const members: ChangingMember[] = [1, 2, 3].map((number) => ({ name: `m${number}`, host: `127.0.71.${number}` }));
  const state = { server: 'lxd', members };
  const ports = { api: 0, node: 0 };
  let servers: Server[] = [];
  const stop = () => Promise.all(servers.map((server) => once(closeNow(server), 'close')));
  const listen = async (server: Server, kind: keyof typeof ports, host: string) => {
    servers.push(server);
    await once(server.listen(ports[kind], host), 'listening');
    ports[kind] = (server.address() as AddressInfo).port;
  };
  const apply = async () => {
    await stop();
    servers = [];
    for (const member of members.filter(({ isDown }) => !isDown)) {
      const api = createServer({ cert: identity.certificate, key: identity.key }, answerAs(member, state, ports));
      await listen(api, 'api', member.host);
      const exporter = createHttpServer((_, response) => response.end(nodePage));
      await listen(exporter, 'node', member.host);
    }
  };
  await apply();
  onTestFinished(async () => void (await stop()));
  const api = (host: string) => `https://${host}:${ports.api}`;
  return {
    state,
    members: members as [ChangingMember, ChangingMember, ChangingMember],
    apply,
    api,
    node: (host: string) => `http://${host}:${ports.node}`,
    tokenAt: (host: string) =>
      btoa(
        JSON.stringify({
          client_name: 'r',
          fingerprint: identity.fingerprint,
          addresses: [`${host}:${ports.api}`],
          secret: 'f',
        }),
      ),
    access: `certificate: lxd.crt, key_file: lxd.key, server_fingerprint: "${identity.fingerprint}"`,
    /** Saves a configuration beside the client's key. */
    save(text: string) {
      const file = configFile(text);
      writeFileSync(join(file, '../lxd.crt'), client.certificate);
      writeFileSync(join(file, '../lxd.key'), client.key);
      // `init` leaves a foreign folder alone, and generating the rules would take most of the time.
      mkdirSync(join(file, '../alerts'));
      writeFileSync(join(file, '../alerts/prometheus.yml'), '');
      return file;
    },
  };
}

function closeNow(server: Server): Server {
  server.close().closeAllConnections();
  return server;
}

function answerAs(
  own: ChangingMember,
  state: { readonly server: string; readonly members: readonly ChangingMember[] },
  ports: { readonly api: number },
): RequestListener {
  return ({ url = '' }, response) => {
    const { pathname, searchParams } = new URL(url, 'https://cluster');
    const member = state.members.find(({ name }) => name === searchParams.get('target')) ?? own;
    if (member.isDown) return response.writeHead(503).end('{"type":"error","error":"unreachable","error_code":503}');
    const environment = {
      server: state.server,
      server_clustered: true,
      server_name: member.name,
      server_version: '6.0',
    };
    const answers: Readonly<Record<string, object>> = {
      '/1.0': { auth: 'trusted', api_extensions: [], config: {}, environment },
      '/1.0/cluster/members': state.members.map(({ host, isDown, meshHost, name }) => ({
        server_name: name,
        url: `https://${meshHost ?? host}:${ports.api}`,
        status: isDown ? 'Offline' : 'Online',
      })),
      '/1.0/networks': searchParams.has('recursion') ? [] : ['/1.0/networks/eth0'],
      '/1.0/networks/eth0/state': withAddresses(`${member.host}/24`),
    };
    return response.end(JSON.stringify({ type: 'sync', metadata: answers[pathname] ?? [] }));
  };
}
