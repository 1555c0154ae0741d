import { once } from 'node:events';
import { connect } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { codeOf } from '../../../src/engine/errors.ts';
import { factsView } from '../../../src/engine/insight.ts';
import { dns as insight } from '../../../src/insights/dns.ts';
import { haproxyProgram } from '../../../src/protocols/control/haproxy-channel.ts';
import { readHaproxyStatus } from '../../../src/protocols/control/haproxy-status.ts';
import { ControlProgram } from '../../../src/protocols/control/program.ts';
import { readStatistics } from '../../../src/protocols/control/statistics.ts';
import { askDns } from '../../../src/protocols/dns/ask.ts';
import { dns } from '../../../src/sources/dns/index.ts';
import { haproxy } from '../../../src/sources/haproxy/index.ts';
import { nsd } from '../../../src/sources/nsd/index.ts';
import { unbound } from '../../../src/sources/unbound/index.ts';
import { linesOf } from '../../insights/targets.ts';
import { type OpenedSource, openSource } from '../../sources/open-source.ts';
import { underLoad } from '../../support/labs/dns-load.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import { Page } from '../../support/labs/page.ts';
import { pollByProgram, pollDirectly } from '../../support/labs/polls.ts';
import {
  addressOf,
  controlOf,
  folder,
  members,
  pidOf,
  publish,
  startServices,
  stopServices,
} from '../../support/labs/services.ts';

const serversOf = (program: 'nsd' | 'unbound') =>
  members.map((n) => ({ name: `${program}${n}`, member: `lxd${n}`, address: addressOf(program, n) }));

/** Runs control programs on this host, and not in an instance. */
const localExec = {
  run: async ([program = '', ...args]: readonly string[]) => ({
    code: 0,
    stderr: '',
    stdout: await run(program, args),
  }),
};

describeLab('services', () => {
  let source: OpenedSource;
  beforeAll(async () => {
    await startServices();
    source = openSource(dns, {
      authoritative: { zones: ['lab.example', 'never.example'], servers: serversOf('nsd') },
      resolvers: { names: ['www.lab.example'], servers: serversOf('unbound') },
    });
  }, 300_000);
  afterAll(async () => {
    await source?.close();
    await stopServices();
  });
  const lags = async () => {
    const { views } = await source.scrape();
    const lines = linesOf(insight, factsView(views)).filter((line) => line.includes('zone="lab.example"'));
    return lines.map((line) => Number(line.split(' ').at(-1)));
  };

  test('reads responses of both releases of NSD and unbound', async () => {
    const { failures, page } = await source.scrape();
    expect(failures).toEqual({});
    expect(page.find('dns_up').map(({ value }) => value)).toEqual([1, 1, 1, 1, 1, 1]);
    expect(page.labelValues('dns_server_info', 'nsid')).toEqual([
      ...members.map((n) => `ns.lxd${n}`),
      ...members.map((n) => `resolver.lxd${n}`),
    ]);
    const correct = (question: Record<string, string>) =>
      page.find('dns_answer_correct', question).map(({ value }) => value);
    expect(correct({ zone: 'lab.example' })).toEqual([1, 1, 1]);
    expect(correct({ domain: 'www.lab.example' })).toEqual([1, 1, 1]);
    // This zone was never transferred.
    expect(correct({ zone: 'never.example' })).toEqual([0, 0, 0]);
    expect(page.find('dns_response_code', { zone: 'never.example' }).map(({ value }) => value)).toEqual([2, 2, 2]);
    expect(page.find('dns_zone_serial').map(({ value }) => value)).toEqual([2026112201, 2026112201, 2026112201]);
  });

  test('uses TCP for responses that do not fit into a datagram', async () => {
    for (const n of members) {
      const server = { address: addressOf('nsd', n), port: 53 };
      const question = { name: 'big.lab.example', type: 'A', recurse: false } as const;
      expect(await askDns(server, question, AbortSignal.timeout(10_000)).catch(codeOf)).toMatchObject({
        recordCount: 120,
      });
    }
  });

  test('a server that cannot transfer the new zone is behind until it can', async () => {
    process.kill(pidOf('nsd', 2), 'SIGSTOP');
    await publish('lab.example', 2026112203);
    await until(async () => (await lags()).join() === '0,2,0', { what: 'one server has the old zone' });
    process.kill(pidOf('nsd', 2), 'SIGCONT');
    await until(async () => (await lags()).join() === '0,0,0', { what: 'all have the new zone' });
  });

  test('a hanging resolver does not respond, and the others do', async () => {
    process.kill(pidOf('unbound', 3), 'SIGSTOP');
    const { failures, page } = await source.scrape();
    process.kill(pidOf('unbound', 3), 'SIGCONT');
    expect(failures).toEqual({});
    expect(page.find('dns_up', { role: 'resolver' }).map(({ value }) => value)).toEqual([1, 1, 0]);
    expect(page.find('dns_unanswered').map(({ labels }) => labels['reason'])).toEqual(['timeout']);
  });

  test('unbound has the same values as unbound-control, with every connection type', async () => {
    const opened = openSource(unbound, { servers: members.map((n) => controlOf('unbound', n)) });
    const { failures, page } = await opened.scrape();
    await opened.close();
    expect(failures).toEqual({});
    for (const n of members) {
      const argv = ['unbound-control', '-c', join(folder, `unbound${n}.conf`), 'stats_noreset'];
      const { text = '' } = await new ControlProgram(localExec, argv).ask(AbortSignal.timeout(60_000));
      const sum = (family: string) =>
        page.find(family, { name: `unbound${n}` }).reduce((total, { value }) => total + value, 0);
      const expected = readStatistics(text);
      expect(expected.get('total.num.queries')).toBeGreaterThan(0);
      expect(sum('unbound_queries_total')).toBe(expected.get('total.num.queries'));
      expect(sum('unbound_cache_misses_total')).toBe(expected.get('total.num.cachemiss'));
      expect(sum('unbound_response_time_seconds_count')).toBe(expected.get('total.num.recursivereplies'));
      expect(sum('unbound_query_types_total')).toBe(expected.get('total.num.queries'));
    }
  });

  test('each connection type is read 10,000 times, and no query is lost', { timeout: 900_000 }, async () => {
    const polls = 10_000 / 2;
    const programs = (['unbound', 'nsd'] as const).map(async (program) => {
      const byPort = underLoad({ program, member: 3, perSecond: 100 }, () => pollDirectly(program, 3, polls));
      const bySocketAndProgram = underLoad({ program, member: 2, perSecond: 100 }, () =>
        Promise.all([pollDirectly(program, 2, polls), pollByProgram(program, 2, polls)]),
      );
      const [port, { lost, result }] = [await byPort, await bySocketAndProgram];
      expect([port.lost, lost], program).toEqual([0, 0]);
      const [bySocket, byProgram] = result;
      expect(byProgram).toBe(polls);
      // rackwatch waits two seconds, which can be too short on a busy machine.
      for (const answers of [port.result, bySocket]) expect(answers).toBeGreaterThan(0.99 * polls);
    });
    await Promise.all(programs);
  });

  // The client only closes its connection, as the kernel does for a killed process.
  test.each([
    ['nothing', ''],
    ['half a line', 'UBCT1 stats'],
    ['a command, without reading the response', 'UBCT1 stats_noreset\n'],
  ])('unbound: a client that is killed after it has sent %s does not block others', async (_what, sent) => {
    // One of two threads serves the control channel. The source port selects the thread that answers a query.
    const countAnswers = async () => {
      const server = { address: addressOf('unbound', 2), port: 53 };
      const question = { name: 'a.static.test', type: 'A', recurse: true } as const;
      const queries = Array.from({ length: 16 }, () => askDns(server, question, AbortSignal.timeout(20_000)));
      return (await Promise.allSettled(queries)).filter(({ status }) => status === 'fulfilled').length;
    };
    const client = connect(join(folder, 'unbound2.ctl')).on('error', () => undefined);
    try {
      await once(client, 'connect');
      if (sent !== '') await promisify(client.write.bind(client))(sent);
      // Repeated queries have other ports, so sometimes the free thread answers all of them.
      if (!sent.endsWith('\n'))
        await until(async () => (await countAnswers()) < 16, { what: 'a thread waits for the client' });
    } finally {
      client.destroy();
    }
    await until(async () => (await countAnswers()) === 16, { what: 'every thread responds' });
  });

  test('NSD has the same values as nsd-control, and the state of every zone', async () => {
    const opened = openSource(nsd, { servers: members.map((n) => controlOf('nsd', n)) });
    const { failures, page } = await opened.scrape();
    await opened.close();
    expect(failures).toEqual({});
    const expected = readStatistics(await run('nsd-control', ['-c', join(folder, 'nsd2.conf'), 'stats_noreset']));
    expect(expected.get('num.type.A')).toBeGreaterThan(0);
    expect(page.value('nsd_queries_by_type_total', { name: 'nsd2', type: 'A' })).toBe(expected.get('num.type.A'));
    const zone = { name: 'nsd2', zone: '53.10.in-addr.arpa' };
    expect(page.value('nsd_zonestats_queries_total', zone)).toBe(expected.get('53.10.in-addr.arpa.num.queries'));
    const serials = page.find('nsd_zone_serial', { zone: 'lab.example', kind: 'served' });
    expect(serials.map(({ value }) => value)).toEqual([2026112203, 2026112203, 2026112203]);
    const states = page.find('nsd_zone_state').map(({ labels: { name, state, zone } }) => `${name} ${zone} ${state}`);
    expect(states.toSorted()).toEqual(
      members.flatMap((n) => [
        `nsd${n} 53.10.in-addr.arpa ok`,
        `nsd${n} lab.example ok`,
        `nsd${n} never.example refreshing`,
      ]),
    );
  });

  test('HAProxy has the same values as its own endpoint, with servers in every state', async () => {
    const sockets = (n: number) => ({
      socket: join(folder, `haproxy${n}.ctl`),
      master_socket: join(folder, `haproxy${n}.master`),
    });
    // A connection that stays open could end between the two reads.
    for (const n of [1, 3])
      await (await fetch(`http://127.53.2.${n}:8080/`, { headers: { connection: 'close' } })).text();
    const opened = openSource(haproxy, { servers: [1, 3].map((n) => ({ name: `haproxy${n}`, ...sockets(n) })) });
    const { failures, page } = await opened.scrape();
    await opened.close();
    expect(failures).toEqual({});
    for (const n of [1, 3]) {
      const name = `haproxy${n}`;
      const native = new Page(await (await fetch(`http://127.53.2.${n}:8404/metrics`)).text());
      const samples = page.samples.filter(
        ({ labels }) => labels['name'] === name && /^(web|www|lost|empty)$/.test(labels['proxy'] ?? ''),
      );
      expect(samples.length).toBeGreaterThan(50);
      for (const { labels, name: family, value } of samples) {
        const { member: _member, name: _name, project: _project, ...nativeLabels } = labels;
        expect([family, nativeLabels, value]).toEqual([family, nativeLabels, native.value(family, nativeLabels)]);
      }
      expect(page.value('haproxy_backend_active_servers', { name, proxy: 'web' })).toBe(1);
      expect(page.value('haproxy_failed_reloads', { name })).toBe(0);

      const argv = haproxyProgram({ socket: sockets(n).socket, masterSocket: sockets(n).master_socket });
      const { text = '' } = await new ControlProgram(localExec, argv).ask(AbortSignal.timeout(60_000));
      const status = readHaproxyStatus(text);
      expect(status.failedReloads).toBe(0);
      expect(
        status.rows.filter(({ kind }) => kind === 'server').map((row) => `${row.name} ${row.text('status')}`),
      ).toEqual(['up UP', 'down DOWN', 'maintained MAINT', 'drained DRAIN', 'backup UP', 'down DOWN']);
    }
  });
});
