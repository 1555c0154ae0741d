import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listMounts } from '../../../src/cli/configure/mounts.ts';
import { createFolder } from './folder.ts';

const mountsOf = (sources: object) => listMounts(createFolder({ sources }).file);

test.each([
  [{ incus: { endpoints: ['unix:///var/lib/incus/unix.socket'] } }, ['/var/lib/incus']],
  [
    { frr: { routers: [{ sockets: '/run/frr/' }, { sockets: { bgpd: '/run/r2/bgpd.vty', zebra: 'tcp:r2:2601' } }] } },
    ['/run/frr', '/run/r2'],
  ],
  [{ frr: { routers: [{ ssh: { sockets: '/run/frr' } }] }, haproxy: { socket: '/run/in-instances/a' } }, []],
  [{ ceph: { admin_sockets: '/run/ceph', conf: '/run/ceph/ceph.conf' } }, ['/run/ceph']],
  [
    { ovn: { unixctl: { northd: '/run/ovn/ovn-northd.*.ctl' }, vswitches: [{ vswitchd: '/run/ovs/*.ctl' }] } },
    ['/run/ovn', '/run/ovs'],
  ],
  [{ haproxy: { servers: [{ name: 'lb' }] } }, ['/run/haproxy']],
  [{ nsd: { servers: [{ socket: '../nsd/nsd.ctl' }, { socket: 'own/nsd.ctl' }] } }, ['../nsd']],
])('the container gets the folders of the local sockets of %j', (sources, paths) => {
  expect(mountsOf(sources).paths).toEqual(paths);
});

test.each([
  ['/run/unbound.ctl', '/run', 'gets all sockets in /run'],
  ['/tmp/unbound.ctl', '/tmp/unbound.ctl', 'loses /tmp/unbound.ctl when its daemon restarts'],
  ['/nowhere/unbound.ctl', '/nowhere', 'does not start until /nowhere exists'],
])('the socket %s mounts %s with a warning', (socket, path, warning) => {
  const { paths, problems } = mountsOf({ unbound: { servers: [{ socket }] } });
  expect([paths, problems[0]]).toEqual([[path], expect.stringContaining(warning)]);
});

test('the container gets the certificates of web_config_file, also behind a link', () => {
  const { file, folder } = createFolder({ web_config_file: 'web.yml' });
  writeFileSync(join(folder, 'web.yml'), 'tls_server_config: { cert_file: /srv/tls/web.crt, key_file: web.key }');
  symlinkSync('/srv/tls/web.key', join(folder, 'web.key'));
  expect(listMounts(file).paths).toEqual(['/srv/tls/web.crt', '/srv/tls/web.key']);
});

test('the container gets the target of a link to a socket', () => {
  const { file, folder } = createFolder({ sources: { unbound: { servers: [{ socket: 'unbound.ctl' }] } } });
  symlinkSync('/run/unbound/unbound.ctl', join(folder, 'unbound.ctl'));
  expect(listMounts(file).paths).toEqual(['/run/unbound']);
});
