import { createHash } from 'node:crypto';
import { startControlSockets } from './control-sockets.ts';
import { type DemoInstance, instances } from './rack.ts';
import type { RackState } from './state.ts';
import type { SimulatedSystem } from './system.ts';

import { busySecondsToday } from './wave.ts';

/** Request rate of each frontend. */
const REQUESTS_PER_SECOND = 25;
const DAY_SECONDS = 86_400;
/** For each backend, a pattern that matches the names of the instances that serve it. */
const serverPatterns: Readonly<Record<string, RegExp>> = { www: /^www\d$/, blog: /^blog$/ };
const SESSION_LIMIT = 1000;

/** Simulates HAProxy in the instances haproxy1 to haproxy3, which all have the same backends. */
export async function startHaproxy(state: RackState): Promise<SimulatedSystem> {
  const system = await startControlSockets(state, {
    instanceNames: /^haproxy\d$/,
    answer: ({ name }, command) => {
      if (state.faults.deadBalancers.has(name)) return undefined;
      if (command.startsWith('show info;show stat;'))
        return `${describeProcess(state)}\n${describeProxies(state, name)}\n`;
      if (command.startsWith('show ssl cert'))
        return command
          .split(';')
          .map((one) => showCertificate(state, one))
          .join('');
      const failedReloads = state.faults.failedReloads.get(name) ?? 0;
      return `#<PID> <type> <reloads> <uptime> <version>\n7 master 3 [failed: ${failedReloads}] 0d01h00m00s 2.6.12\n`;
    },
  });
  // One socket serves as both stats socket and master socket. The command determines the response.
  const { servers } = system.config as { servers: readonly { socket: string }[] };
  return { ...system, config: { servers: servers.map((server) => ({ ...server, master_socket: server.socket })) } };
}

const uptimeSecondsAt = (ms: number): number => (ms / 1000) % DAY_SECONDS;

function describeProcess({ clock }: RackState): string {
  const startedAt = Math.floor(clock.now() / 1000 - uptimeSecondsAt(clock.now()));
  return `Name: HAProxy\nVersion: 2.6.12\nStart_time_sec: ${startedAt}\n`;
}

/** Sites without a probe, whose certificates only HAProxy reports. */
const domains = ['shop.example.net', 'wiki.example.net'];
const fileOf = (domain: string): string => `/etc/haproxy/certs/${domain}.pem`;

/** Certificates last 90 days, and are renewed after 60. */
function showCertificate({ clock, faults }: RackState, command: string): string {
  const domain = domains.find((name) => command.endsWith(fileOf(name)));
  if (domain === undefined) return `# filename\n${domains.map(fileOf).join('\n')}\n\n`;
  const today = Math.floor(clock.now() / 1000 / DAY_SECONDS);
  const overdue = faults.overdueCertificates.get(domain);
  const lastDay = today + (overdue ?? 89 - ((today + 20 * domains.indexOf(domain)) % 60));
  // A faulty certificate stays the same one over midnight.
  const fingerprint = createHash('sha1')
    .update(`${domain} ${overdue ?? lastDay}`)
    .digest('hex');
  const lines = [
    `Filename: ${fileOf(domain)}`,
    'Status: Used',
    `notBefore: ${formatDay(lastDay - 90)}`,
    `notAfter: ${formatDay(lastDay)}`,
    `SHA1 FingerPrint: ${fingerprint.toUpperCase()}`,
    `Subject: /CN=${domain}`,
  ];
  return `${lines.join('\n')}\n\n`;
}

/** As OpenSSL does: `Mar  7 00:00:00 2027 GMT`. */
function formatDay(daysSinceEpoch: number): string {
  const [, day = '', month, year, time] = new Date(1000 * DAY_SECONDS * daysSinceEpoch).toUTCString().split(' ');
  return `${month} ${day.replace(/^0/, ' ')} ${time} ${year} GMT`;
}

/** One CSV line of `show stat`: its values by column name. */
type Line = Readonly<Record<string, string | number>>;

const columns = [
  ...['pxname', 'svname', 'qcur', 'scur', 'slim', 'stot', 'bin', 'bout', 'econ', 'eresp', 'status', 'act', 'bck'],
  ...['type', 'hrsp_2xx', 'hrsp_4xx', 'hrsp_5xx', 'req_tot', 'qtime', 'rtime', 'addr'],
];

function describeProxies(state: RackState, balancer: string): string {
  const lines = Object.entries(serverPatterns).flatMap(([proxy, pattern]) =>
    proxyLines(state, balancer, proxy, pattern),
  );
  const rows = lines.map((line) => `${columns.map((column) => line[column] ?? '').join()},\n`);
  return `# ${columns.join()},\n${rows.join('')}`;
}

function proxyLines(state: RackState, balancer: string, proxy: string, serverPattern: RegExp): readonly Line[] {
  const requestsAt = (ms: number) => Math.floor(busySecondsToday(`${balancer}/${proxy}`, ms) * REQUESTS_PER_SECOND);
  const servers = instances.filter(({ name, project }) => project === 'web' && serverPattern.test(name));
  const isUp = (server: DemoInstance) => state.isRunning(server) && !state.faults.deadWebServers.has(server.name);
  const serversUp = servers.filter(isUp).length;
  const requests = requestsAt(state.clock.now());
  const downSince = state.faults.backendsDownSince.get(proxy);
  // Only requests after `downSince` fail, so that the 2xx counter (requests minus failures) never decreases.
  const failures = downSince === undefined ? 0 : Math.max(0, requests - requestsAt(downSince));
  const isBusy = state.faults.busyBackends.has(proxy);
  const traffic = { stot: requests, bin: requests * 700, bout: requests * 21_000, req_tot: requests };
  const responses = { hrsp_2xx: requests - failures, hrsp_4xx: Math.floor(requests / 50), hrsp_5xx: failures };
  return [
    {
      pxname: proxy,
      svname: 'FRONTEND',
      type: 0,
      status: 'OPEN',
      ...traffic,
      ...responses,
      scur: isBusy ? SESSION_LIMIT * 0.97 : 12,
      slim: SESSION_LIMIT,
    },
    ...servers.map((server) => {
      const status = isUp(server) ? 'UP' : 'DOWN';
      return { pxname: proxy, svname: server.name, type: 2, status, addr: `${server.ipv4}:80` };
    }),
    {
      pxname: proxy,
      svname: 'BACKEND',
      type: 1,
      status: serversUp > 0 ? 'UP' : 'DOWN',
      act: serversUp,
      bck: 0,
      ...traffic,
      scur: 9,
      qcur: isBusy ? 140 : 0,
      qtime: isBusy ? 2100 : 0,
      rtime: 35,
      econ: failures,
      eresp: 0,
    },
  ];
}
