import { writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { unbound } from '../../../src/sources/unbound/index.ts';
import { type OpenFrr, openFrr } from '../../sources/frr/open-frr.ts';
import { openSource } from '../../sources/open-source.ts';
import { freePort } from '../../support/free-port.ts';
import {
  lxc,
  lxdAccess,
  lxdPid,
  lxdSocket,
  otherCertificate,
  query,
  startFrrLxd,
  stopFrrLxd,
} from '../../support/labs/frr-lxd.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { Page } from '../../support/labs/page.ts';
import { temporaryFile } from '../../support/temporary.ts';

const r1 = { project: 'infra', instance: 'frrlab-r1' };

describeLab(['frr', 'lxd'], () => {
  let endpoint: string;
  let frr: OpenFrr;
  const open = (lxd: object, access: object = lxdAccess(endpoint, 'infra')) =>
    openFrr({ timeout: '30s', lxd: access, routers: [{ name: 'frr01', lxd }] });
  const failureOf = async (lxd: object, access?: object) => {
    const source = open(lxd, access);
    const { failures } = await source.scrape();
    await source.close();
    return failures['frr01/bgp'];
  };
  /** LXD records the output of vtysh in the log directory of the instance. */
  const recordings = async () => {
    const logs = await query<string[]>('/1.0/instances/frrlab-r1/logs?project=infra');
    return logs.filter((path) => path.includes('/exec_'));
  };

  beforeAll(async () => {
    endpoint = await startFrrLxd();
    frr = open(r1);
  });
  afterAll(async () => {
    await frr?.close();
    await stopFrrLxd();
  });

  test('reads a router in a container with a certificate that is restricted to its project', async () => {
    const { failures, text, facts } = await frr.scrape();
    expect(failures).toEqual({});
    const page = new Page(text);
    const peer = { router: 'frr01', peer: '10.99.0.1', vrf: 'default' };
    expect(page.find('frr_bgp_peer_info', peer)[0]?.labels).toMatchObject({
      description: '{"desc":"FRRouting 8.4.4 \\ (x)"}',
      role: 'other',
    });
    expect(page.value('frr_bgp_peer_admin_down', { router: 'frr01', peer: '10.99.0.2' })).toBe(1);
    expect(page.labelValues('frr_daemon_up', 'daemon')).toEqual(['bfdd', 'bgpd', 'zebra']);
    expect(page.value('frr_bfd_peer_count')).toBe(0);
    expect(page.value('frr_route_total', { afi: 'ipv4' })).toBeGreaterThanOrEqual(0);
    expect(facts[0]?.vrrp).toEqual([]);
    expect(text).not.toContain('s3cret');
  });

  test('reads a service in a container through its control program', async () => {
    const program = temporaryFile('unbound-control');
    writeFileSync(program, '#!/bin/sh\n[ "$1" = stats_noreset ] && echo thread0.num.queries=7\n');
    await lxc('file', 'push', program, 'frrlab-r1/bin/unbound-control', '--mode=0755');
    const source = openSource(unbound, { lxd: lxdAccess(endpoint, 'infra'), instances: [{ name: 'frrlab-*' }] });
    const { failures, page } = await source.scrape();
    await source.close();
    expect(failures).toEqual({});
    expect(page.value('unbound_queries_total', { project: 'infra', name: 'frrlab-r1', thread: '0' })).toBe(7);
  });

  test('runs vtysh once per cycle, and leaves nothing in the instance', async () => {
    await frr.scrape();
    await frr.scrape();
    // LXD lists an operation for several seconds after its end.
    const runs = async () => Object.values(await query<object>('/1.0/operations?project=infra')).flat().length;
    await until(async () => (await runs()) === 0, { what: 'LXD no longer lists the operations' });
    await frr.scrape();
    expect(await runs()).toBe(1);
    expect(await recordings()).toEqual([]);
  });

  test('works the same through the unix socket of LXD', async () => {
    expect(await failureOf(r1, { endpoints: [`unix://${lxdSocket}`] })).toBeUndefined();
  });

  test('every failure has its own message', async () => {
    expect(await failureOf({ project: 'infra', instance: 'gone' })).toMatchObject({ code: 'not_found' });
    expect(
      await failureOf({ project: 'default', instance: 'frrlab-plain' }, lxdAccess(endpoint, 'client')),
    ).toMatchObject({
      code: 'not_found',
      message: expect.stringContaining('vtysh'),
    });
    expect(await failureOf(r1, lxdAccess(endpoint, 'other'))).toMatchObject({ code: 'forbidden' });
    const pinned = { ...lxdAccess(endpoint, 'infra'), server_certificate: otherCertificate };
    expect(await failureOf(r1, pinned)).toMatchObject({ code: 'tls' });
    const unreachable = lxdAccess(`https://127.0.0.1:${await freePort()}`, 'infra');
    expect(await failureOf(r1, unreachable)).toMatchObject({ code: 'connect' });
    const withFallback = { ...unreachable, endpoints: [...unreachable.endpoints, endpoint] };
    expect(await failureOf(r1, withFallback)).toBeUndefined();
  });

  test('a stopped daemon only affects its own values', async () => {
    const pid = (await lxc('exec', 'frrlab-r1', '--', 'cat', '/run/frr/bfdd.pid')).trim();
    await lxc('exec', 'frrlab-r1', '--', 'kill', '-9', pid);
    const fails = async () => {
      const { failures, samples } = await frr.scrape();
      const hasBgp = [...samples.keys()].some((key) => key.startsWith('frr_bgp_peer_state'));
      return failures['frr01/bfd']?.code === 'connect' && hasBgp && Object.keys(failures).length === 1;
    };
    await until(fails, { what: 'only BFD fails' });
    await lxc('exec', 'frrlab-r1', '--', '/usr/lib/frr/bfdd', '-d');
    await until(async () => Object.keys((await frr.scrape()).failures).length === 0, {
      what: 'everything is read again',
    });
  });

  test('a daemon that never responds blocks one vtysh, not one per scrape', async () => {
    const impatientSource = openFrr({
      timeout: '4s',
      lxd: lxdAccess(endpoint, 'infra'),
      routers: [{ name: 'frr01', lxd: r1 }],
    });
    await until(async () => Object.keys((await impatientSource.scrape()).failures).length === 0, {
      what: 'a first cycle',
    });
    const pid = (await lxc('exec', 'frrlab-r1', '--', 'cat', '/run/frr/bgpd.pid')).trim();
    await lxc('exec', 'frrlab-r1', '--', 'kill', '-STOP', pid);
    try {
      for (let round = 0; round < 3; round++)
        expect((await impatientSource.scrape()).failures['frr01/bgp']).toMatchObject({ code: 'timeout' });
      const running = await lxc('exec', 'frrlab-r1', '--', 'sh', '-c', 'ps | grep -c "[v]tysh -c"');
      expect(running.trim()).toBe('1');
    } finally {
      await lxc('exec', 'frrlab-r1', '--', 'kill', '-CONT', pid);
    }
    await until(async () => Object.keys((await impatientSource.scrape()).failures).length === 0, {
      what: 'it is read again',
      everyMs: 500,
    });
    await impatientSource.close();
    expect(await recordings()).toEqual([]);
  });

  test("LXD's proxy devices give access to the sockets, without vtysh", async () => {
    const sockets: Record<string, string> = {};
    for (const daemon of ['watchfrr', 'zebra', 'bgpd', 'bfdd']) {
      const port = await freePort();
      const addresses = [`listen=tcp:127.0.0.1:${port}`, `connect=unix:/run/frr/${daemon}.vty`];
      await lxc('config', 'device', 'add', 'frrlab-r1', daemon, 'proxy', ...addresses);
      sockets[daemon] = `tcp:127.0.0.1:${port}`;
    }
    const proxied = openFrr({ routers: [{ name: 'frr01', sockets }] });
    const { failures, samples } = await proxied.scrape();
    await proxied.close();
    for (const daemon of Object.keys(sockets)) await lxc('config', 'device', 'remove', 'frrlab-r1', daemon);
    expect(failures).toEqual({});
    const series = [...samples.keys()].filter((key) => !key.startsWith('frr_status_up')).sort();
    const byExec = [...(await frr.scrape()).samples.keys()].filter((key) => !key.startsWith('frr_status_up')).sort();
    expect(series).toEqual(byExec);
  });

  test('an instance that is frozen or stopped, and an LXD that does not respond', async () => {
    await lxc('pause', 'frrlab-r1');
    expect(await failureOf(r1)).toMatchObject({ code: 'unavailable', message: expect.stringContaining('frozen') });
    await lxc('start', 'frrlab-r1');
    process.kill(lxdPid(), 'SIGSTOP');
    const impatientSource = openFrr({
      timeout: '2s',
      lxd: lxdAccess(endpoint, 'infra'),
      routers: [{ name: 'frr01', lxd: r1 }],
    });
    expect((await impatientSource.scrape()).failures['frr01/bgp']).toMatchObject({ code: 'timeout' });
    process.kill(lxdPid(), 'SIGCONT');
    await impatientSource.close();
    await lxc('stop', '--force', 'frrlab-r1');
    expect(await failureOf(r1)).toMatchObject({ code: 'unavailable', message: expect.stringContaining('not running') });
    await lxc('start', 'frrlab-r1');
    await until(async () => Object.keys((await frr.scrape()).failures).length === 0, {
      what: 'it is read again',
      everyMs: 500,
    });
  });
});
