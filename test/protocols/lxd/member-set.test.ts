import { expect, test } from 'vitest';
import { LxdCluster } from '../../../src/protocols/lxd/cluster.ts';
import { checkMemberUrl, decodeMembers } from '../../../src/protocols/lxd/member-set.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { httpOnSocket } from '../../support/fakes/http-on-socket.ts';

const sync = (metadata: unknown) => JSON.stringify({ type: 'sync', status_code: 200, metadata });
const environment = { server: 'lxd', server_clustered: true, server_name: 'm1', server_version: '5.0.2' };

/** A cluster whose daemon returns this list of members. */
async function startCluster(members: unknown) {
  const daemon = await httpOnSocket((request, response) =>
    response.end(sync(request.url?.startsWith('/1.0/cluster/members') ? members : { auth: 'trusted', environment })),
  );
  // With a token, members are read at their own addresses, as with a certificate.
  const cluster = new LxdCluster({ endpoints: [daemon.endpoint], maxBodyBytes: 1e6, authorization: () => 'Bearer t' });
  return {
    cluster,
    close: async () => {
      await cluster.close();
      await daemon.close();
    },
  };
}

const isNotHttps = (url: string): readonly [string, string] => [url, `has the address ${url}, which is not https`];

test.each<readonly [url: string, fault: string]>([
  ...['http://127.0.0.1:1', 'ftp://x', 'javascript:0', 'no address', 'https//x', 'HTTP://x'].map(isNotHttps),
  ['', 'has no address'],
  ['https://127.0.0.1:1/x', 'has the address https://127.0.0.1:1/x, which contains more than a host and a port'],
])('sends nothing to a member with the address "%s", but to the others', async (url, fault) => {
  const { cluster, close } = await startCluster([
    { server_name: 'm1', url, status: 'Online' },
    { server_name: 'm2', url: 'https://127.0.0.1:1', status: 'Online' },
  ]);
  await cluster.topology(generousTimeout());
  const [first, second] = cluster.members;
  const failure = first?.get('/1.0', generousTimeout());
  const message = `member m1 ${fault}`;
  await expect(failure).rejects.toMatchObject({ code: 'protocol', message });
  expect(first?.routes).toEqual([]);
  expect(second?.routes).toHaveLength(1);
  await close();
});

test('uses the addresses that LXD returns', () => {
  for (const url of ['https://10.0.0.1:8443', 'https://[fd00::1]:8443', 'unix:///var/lib/lxd/unix.socket'])
    expect(checkMemberUrl('m', url)).toBeUndefined();
});

test.each([
  null,
  {},
  'x',
  [null],
  [1],
  [{ server_name: 'm' }],
  [{ url: 'https://x' }],
  [{ server_name: 1, url: 'https://x' }],
])('a list of members that is %j is a protocol error', async (members) => {
  expect(() => decodeMembers(members)).toThrow(expect.objectContaining({ code: 'protocol' }));
  const { cluster, close } = await startCluster(members);
  await expect(cluster.topology(generousTimeout())).rejects.toMatchObject({ code: 'protocol' });
  await close();
});
