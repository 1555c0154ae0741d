import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { freePort } from '../../../support/free-port.ts';
import { startSshd } from '../../../support/labs/frr.ts';
import { until } from '../../../support/labs/lab.ts';
import { stopPid } from '../../../support/labs/process.ts';
import { type OpenFrr, openFrr } from '../open-frr.ts';

/**
 * Tests access over SSH with the minimum permissions from the manual.
 * @param read returns opened routers that include r1 through its sockets
 */
export function testSsh(read: () => OpenFrr): void {
  test('a router over SSH has the same series as through its sockets', async () => {
    const port = await freePort();
    const { keys, server } = await startSshd(port);
    const access = {
      address: '127.0.0.1',
      port,
      user: 'rackwatch',
      key_file: `${keys}/client`,
      host_keys: [readFileSync(`${keys}/host.pub`, 'utf8').trim()],
    };
    const open = (ssh: object) => openFrr({ routers: [{ name: 'r1', ssh: { ...access, ...ssh } }] });
    const readFailure = async (ssh: object) => {
      const frr = open(ssh);
      const { failures } = await frr.scrape();
      await frr.close();
      return failures['r1/bgp']?.code;
    };
    const frr = open({});
    try {
      const series = (samples: ReadonlyMap<string, number>) =>
        [...samples.keys()]
          .filter((key) => /^frr_(bgp_peer_state|bfd_peer_state|vrrp_state|daemon_up)\{/.test(key))
          .sort();
      const page = await frr.scrape();
      expect(page.failures).toEqual({});
      const throughSockets = [...series((await read().scrape()).samples)].filter((key) => key.includes('router="r1"'));
      expect(series(page.samples)).toEqual(throughSockets);
      expect(await readFailure({ key_file: `${keys}/other` })).toBe('auth');
      expect(await readFailure({ host_keys: [readFileSync(`${keys}/other.pub`, 'utf8').trim()] })).toBe('tls');
      expect(await readFailure({ sockets: '/nowhere' })).toBe('connect');
      expect(await readFailure({ port: await freePort() })).toBe('connect');
      // The connection is closed and opened again.
      const children = readFileSync(`/proc/${server.pid}/task/${server.pid}/children`, 'utf8').trim().split(/\s+/);
      for (const pid of children) await stopPid(Number(pid), 'SIGKILL');
      const isReadAgain = async () => Object.keys((await frr.scrape()).failures).length === 0;
      await until(isReadAgain, { what: 'the connection is open again' });
    } finally {
      await frr.close();
      await server.stop();
    }
  });
}
