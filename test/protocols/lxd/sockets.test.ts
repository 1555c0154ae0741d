import { expect, test } from 'vitest';
import { findSuccessorSocket } from '../../../src/protocols/lxd/sockets.ts';

const ofIncus = '/var/lib/incus/unix.socket';
const ofLxd = ['unix:///var/lib/lxd/unix.socket'];

test.each([
  ['was migrated', ofLxd, [ofIncus], 'incus'],
  ['is only stopped', ofLxd, [ofIncus, '/var/lib/lxd/database'], undefined],
  ['was removed without a successor', ofLxd, [], undefined],
  ['has a socket of its own', ['unix:///srv/lxd/unix.socket'], [ofIncus], undefined],
  ['also has an address', [...ofLxd, 'https://192.0.2.1:8443'], [ofIncus], undefined],
])('the successor of an LXD that %s', (_name, endpoints, files, server) => {
  expect(findSuccessorSocket(endpoints, (path) => files.includes(path))?.server).toBe(server);
});
