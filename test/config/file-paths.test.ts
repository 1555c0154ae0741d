import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { loadConfig } from '../../src/config/load.ts';
import { sources } from '../../src/sources/index.ts';
import { temporaryFile } from '../support/temporary.ts';

function load(config: object) {
  const file = temporaryFile('rackwatch.yaml');
  writeFileSync(file, JSON.stringify({ sources: config }));
  return { loaded: loadConfig(file, sources, []).sources, at: (path: string) => join(dirname(file), path) };
}

test('relative paths of sockets on this host start at the configuration file', () => {
  const routers = [
    { name: 'r1', sockets: 'run/r1' },
    { name: 'r2', sockets: { bgpd: 'run/bgpd.vty', zebra: 'tcp:192.0.2.1:2601', bfdd: '/run/bfdd.vty' } },
  ];
  const servers = [{ name: 'h1', socket: 'h1.sock', master_socket: 'h1.master' }];
  const { at, loaded } = load({
    frr: { routers },
    haproxy: { servers },
    nsd: { servers: [{ name: 'n1', socket: 'n1' }] },
  });
  const sockets = { bgpd: { path: at('run/bgpd.vty') }, zebra: { port: 2601 }, bfdd: { path: '/run/bfdd.vty' } };
  expect(loaded).toMatchObject({
    frr: { routers: [{ sockets: at('run/r1') }, { sockets }] },
    haproxy: { servers: [{ socket: at('h1.sock'), master_socket: at('h1.master') }] },
    nsd: { servers: [{ socket: at('n1') }] },
  });
});

test('an address without tcp: is not taken for a relative path', () => {
  const routers = [{ name: 'r1', sockets: { bgpd: '192.0.2.1:2605' } }];
  expect(() => load({ frr: { routers } })).toThrow(/sources\.frr\.routers\.0\.sockets/);
});

test('the sockets of a router behind SSH need an absolute path', () => {
  const ssh = { address: 'r1', user: 'u', key_file: '/key', host_keys: ['ssh-ed25519 AAAA'], sockets: 'run' };
  expect(() => load({ frr: { routers: [{ name: 'r1', ssh }] } })).toThrow('not an absolute path');
});
