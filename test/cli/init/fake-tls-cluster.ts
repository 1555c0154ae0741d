import { once } from 'node:events';
import type { RequestListener } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { onTestFinished } from 'vitest';
import type { Identity } from '../../../src/self-signed.ts';

/** Two empty members of Incus on loopback. The first client that posts a token is the only trusted one. */
export async function startTlsCluster(first: Identity, config: object = {}) {
  const state = { trusted: '', dropsAnswer: false, serverNames: [] as unknown[] };
  const answer: RequestListener = ({ method, socket, url = '' }, response) => {
    const client = (socket as TLSSocket).getPeerCertificate().fingerprint256;
    if (method === 'POST' && state.trusted)
      return response.writeHead(403).end('{"type":"error","error":"not authorized","error_code":403}');
    if (method === 'POST') state.trusted = client;
    if (method === 'POST' && state.dropsAnswer) return socket.destroy();
    const environment = { server: 'incus', server_clustered: true, server_name: 'm1', server_version: '6.0.4' };
    const answers: Readonly<Record<string, object>> = {
      '/1.0': { auth: client === state.trusted ? 'trusted' : 'untrusted', api_extensions: [], config, environment },
      '/1.0/cluster/members': endpoints.map((endpoint, i) => ({
        server_name: `m${i + 1}`,
        url: endpoint,
        status: 'Online',
      })),
    };
    return response.end(JSON.stringify({ type: 'sync', metadata: answers[url.replace(/\?.*/, '')] ?? [] }));
  };
  const servers = [1, 2].map(() =>
    createServer(
      {
        cert: first.certificate,
        key: first.key,
        requestCert: true,
        rejectUnauthorized: false,
        SNICallback: (name, done) => {
          state.serverNames.push(name);
          done(null);
        },
      },
      answer,
    ).listen(0, '127.0.0.1'),
  );
  await Promise.all(servers.map((server) => once(server, 'listening')));
  for (const server of servers) onTestFinished(() => server.close().closeAllConnections());
  const addresses = servers.map((server) => `127.0.0.1:${(server.address() as AddressInfo).port}`);
  const endpoints = addresses.map((address) => `https://${address}`);
  return {
    state,
    endpoints,
    token: btoa(JSON.stringify({ client_name: 'rackwatch', fingerprint: first.fingerprint, addresses, secret: 'f9' })),
    /** Open connections stay, as with the real servers. @param from index of the first member that gets it */
    replaceCertificate({ certificate: cert, key }: Identity, from = 0) {
      for (const server of servers.slice(from)) server.setSecureContext({ cert, key });
    },
  };
}
