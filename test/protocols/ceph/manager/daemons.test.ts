import { expect, test } from 'vitest';
import { decodeSockets } from '../../../../src/protocols/ceph/manager/daemons.ts';

test.each([
  ['osd.3', 'osd.3'],
  ['ceph-osd.3', 'osd.3'],
  ['ceph-client.rgw.foo.node-00.hrgsea.2.94739968030880', 'client.rgw.foo.node-00.hrgsea'],
  ['client.ceph-exporter.node-00.7.94151774453760', 'client.ceph-exporter.node-00'],
  ['mds.fs.1.2', 'mds.fs.1.2'],
])('the socket %s belongs to %s, also after a restart', (socket, daemon) => {
  const labels = { ceph_daemon: socket, hostname: 'node-00' };
  expect(decodeSockets(new Map([['ceph_daemon_socket_up', [{ labels, value: 1 }]]]))).toEqual([
    { daemon, host: 'node-00', isSocketUp: true },
  ]);
});
