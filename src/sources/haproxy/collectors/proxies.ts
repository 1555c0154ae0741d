import { type Service, type ServiceClient, serviceLabels } from '../../../config/services.ts';
import { merge } from '../../../engine/merge.ts';
import { counter, type Emit, emitKnown, emitState, gauge, info } from '../../../engine/metric.ts';
import type { Collector } from '../../../engine/source.ts';
import { normalizeHost } from '../../../protocols/address.ts';
import { splitReply } from '../../../protocols/control/haproxy-channel.ts';
import { type HaproxyRow, type HaproxyStatus, readHaproxyStatus } from '../../../protocols/control/haproxy-status.ts';
import { KnownCertificates } from '../certificates.ts';
import type { BackendServer, Frontend, HaproxyFacts } from '../facts.ts';
import { columnFamilies, processFamilies, processGauge, responseCodes } from '../families.ts';
import { isMetricsText, readMetricsText } from '../metrics-text.ts';

const proxyLabels = [...serviceLabels, 'proxy'] as const;

const statusGauge = (name: string, help: string) => gauge(name, { help, labels: [...proxyLabels, 'state'] });

const up = processGauge('haproxy_up', '1 if HAProxy answers on its socket, 0 if not.');
const buildInfo = info('haproxy_process_build_info', {
  help: 'Version of HAProxy.',
  labels: [...serviceLabels, 'version'],
});
const startTime = processGauge(
  'haproxy_process_start_time_seconds',
  'Start time of the worker process, in seconds since the epoch.',
);
const failedReloads = processGauge('haproxy_failed_reloads', 'Failed reloads since the last successful one.');
const oldWorkers = processGauge('haproxy_old_workers', 'Old workers that still have connections after a reload.');
const frontendResponses = counter('haproxy_frontend_http_responses_total', {
  help: 'HTTP responses to clients by status class, including those that HAProxy generates itself.',
  labels: [...proxyLabels, 'code'],
});
const frontendStatus = statusGauge(
  'haproxy_frontend_status',
  '1 for the current state of the frontend, 0 for the other (DOWN means disabled or stopped).',
);
const backendStatus = statusGauge(
  'haproxy_backend_status',
  'State of the backend: 1 for the current state, 0 for the others.',
);
const serverStatus = statusGauge('haproxy_backend_agg_server_status', 'Number of backend servers in each state.');
const certificateExpiry = gauge('haproxy_certificate_expiry_timestamp_seconds', {
  help: 'Expiry of a certificate that HAProxy uses, in seconds since the epoch.',
  labels: [...serviceLabels, 'file', 'subject'],
});

const knownCertificates = new WeakMap<object, KnownCertificates>();

/** If HAProxy does not answer, the collector succeeds and exposes `haproxy_up` 0. */
const lastServers = new WeakMap<object, readonly BackendServer[]>();

export const proxies: Collector<ServiceClient, HaproxyFacts> = {
  name: 'proxies',
  scope: 'service',
  help: 'Frontends, backends, and their servers by state: `show stat`. Certificates: `show ssl cert`.',
  metrics: [
    ...[up, buildInfo, startTime, failedReloads, oldWorkers, certificateExpiry],
    ...[frontendResponses, frontendStatus, backendStatus, serverStatus],
    ...processFamilies.map(({ metric }) => metric),
    ...columnFamilies.map(({ metric }) => metric),
  ],
  async collect({ client: { channel, service }, clock, emit, log, reportUnread, signal }) {
    const { hasTimedOut, silence, text } = await channel.ask(signal);
    emit(up, service, text === undefined ? 0 : 1);
    if (text === undefined) {
      log.info({ reason: silence }, 'HAProxy does not answer');
      return {
        service,
        answers: false,
        ...(hasTimedOut && { hasTimedOut }),
        formerServers: lastServers.get(channel) ?? [],
      };
    }
    const reply = splitReply(text);
    const status = isMetricsText(reply.status) ? await readMetricsText(text) : readHaproxyStatus(reply.status);
    const known = knownCertificates.get(channel) ?? new KnownCertificates();
    knownCertificates.set(channel, known);
    const loaded = known.update(reply.certificates, status, clock.monotonic());
    for (const { expiresAt, file, subject } of loaded.certificates)
      emit(certificateExpiry, merge(service, { file, subject }), expiresAt);
    for (const file of [loaded.unreadCertificates ?? []].flat()) reportUnread(`certificate ${file}`, []);
    if (status.failedReloads === undefined) reportUnread('reloads', []);
    emitProcess(status, service, emit);
    for (const row of status.rows) emitProxy(row, service, emit);
    const servers = status.rows.filter(({ kind }) => kind === 'server');
    emitServers(servers, service, emit);
    const usedServers = servers
      .filter((server) => !isSpare(server, status))
      .flatMap((server) => readServer(server, status));
    lastServers.set(channel, usedServers);
    return {
      service,
      answers: true,
      frontends: readFrontends(status),
      servers: usedServers,
      ...loaded,
      ...(status.failedReloads === undefined ? {} : { failedReloads: status.failedReloads }),
      ...(status.oldWorkers === undefined ? {} : { oldWorkers: status.oldWorkers }),
    };
  },
};

function emitProcess(status: HaproxyStatus, service: Service, emit: Emit): void {
  emit(buildInfo, { ...service, version: status.info.get('Version') ?? '' }, 1);
  emitKnown(emit, startTime, service, toNumber(status.info.get('Start_time_sec')));
  emitKnown(emit, failedReloads, service, status.failedReloads);
  emitKnown(emit, oldWorkers, service, status.oldWorkers);
  for (const { key, metric } of processFamilies) emitKnown(emit, metric, service, toNumber(status.info.get(key)));
}

const toNumber = (text: string | undefined): number | undefined => (text === undefined ? undefined : Number(text));

function emitProxy(row: HaproxyRow, service: Service, emit: Emit): void {
  const labels = merge(service, { proxy: row.proxy });
  for (const { column, factor, kind, metric } of columnFamilies) {
    const value = row.kind === kind ? row.number(column) : undefined;
    if (value !== undefined) emit(metric, labels, value * factor);
  }
  if (row.kind === 'frontend') {
    const isOpen = acceptsConnections(row);
    if (isOpen !== undefined) emitState(emit, frontendStatus, labels, 'state', ['UP', 'DOWN'], isOpen ? 'UP' : 'DOWN');
    for (const code of responseCodes)
      emitKnown(emit, frontendResponses, merge(labels, { code }), row.number(`hrsp_${code}`));
  }
  if (row.kind === 'backend') emitState(emit, backendStatus, labels, 'state', ['UP', 'DOWN'], row.text('status'));
}

/** The same server states as in HAProxy's exporter. */
const serverStates = ['UP', 'DOWN', 'MAINT', 'DRAIN', 'NOLB'] as const;

/**
 * Ignores suffixes, as in `UP 1/3` (about to go down) and `MAINT (via …)` (tracks another server). `no check` counts as
 * up. Returns undefined for unknown states.
 */
function stateOf(server: HaproxyRow): (typeof serverStates)[number] | undefined {
  const [firstWord] = server.text('status').split(' ');
  return firstWord === 'no' ? 'UP' : serverStates.find((state) => state === firstWord);
}

function emitServers(servers: readonly HaproxyRow[], service: Service, emit: Emit): void {
  const countsByProxy = new Map<string, Map<string, number>>();
  for (const server of servers) {
    const counts = countsByProxy.get(server.proxy) ?? new Map<string, number>(serverStates.map((state) => [state, 0]));
    const state = stateOf(server);
    countsByProxy.set(server.proxy, state ? counts.set(state, (counts.get(state) ?? 0) + 1) : counts);
  }
  for (const [proxy, counts] of countsByProxy)
    for (const [state, count] of counts) emit(serverStatus, merge(service, { proxy, state }), count);
}

/** False for `STOP`, `PAUSED` and the exporter's `DOWN`. True for `FULL`, where clients wait but are not refused. */
function acceptsConnections(frontend: HaproxyRow): boolean | undefined {
  const status = frontend.text('status');
  return status === '' ? undefined : !['STOP', 'PAUSED', 'DOWN'].includes(status);
}

const readFrontends = ({ info: processInfo, rows }: HaproxyStatus): readonly Frontend[] => [
  // The entry without a name is the whole process, with its global connection limit.
  {
    name: '',
    isOpen: true,
    sessions: toNumber(processInfo.get('CurrConns')),
    limit: toNumber(processInfo.get('Maxconn')) || undefined,
  },
  ...rows
    .filter(({ kind }) => kind === 'frontend')
    .map((row) => ({
      name: row.proxy,
      isOpen: acceptsConnections(row),
      sessions: row.number('scur'),
      limit: row.number('slim') || undefined,
    })),
];

/** Whether the server has no address because DNS does not return one. */
const isUnresolved = (server: HaproxyRow): boolean => server.text('status') === 'MAINT (resolution)';

/**
 * Whether the server is a slot of a `server-template` that is unused because DNS returns fewer addresses. If no slot
 * has an address, the service is missing in DNS, and its slots are not spare. If the DNS names of the slots are
 * unknown, a slot counts as spare if it has never had a session and the backend is not down.
 */
function isSpare(server: HaproxyRow, { domains, rows }: HaproxyStatus): boolean {
  if (!isUnresolved(server)) return false;
  const backendRows = rows.filter(({ proxy }) => proxy === server.proxy);
  if (!domains) {
    const isBackendDown = backendRows.some((row) => row.kind === 'backend' && row.text('status') === 'DOWN');
    return (server.number('stot') ?? 0) === 0 && !isBackendDown;
  }
  const domainOf = ({ name, proxy }: HaproxyRow) => domains.get(`${proxy}/${name}`);
  const domain = domainOf(server);
  return domain !== undefined && backendRows.some((row) => !isUnresolved(row) && domainOf(row) === domain);
}

/** Results of failed agent checks. While the next check runs, the last result starts with `* `. */
const failedAgentStatus = /^(\* )?(SOCKERR|L\dTOUT|L\dCON|L\dRSP)$/;

/** Returns an empty list for a server in an unknown state. */
function readServer(server: HaproxyRow, { drained }: HaproxyStatus): readonly BackendServer[] {
  const state = stateOf(server);
  if (state === undefined) return [];
  // HAProxy reports a server with weight 0 as UP, and a drained server that was then stopped as DOWN.
  const isDrained = state === 'UP' ? server.number('weight') === 0 : drained?.has(`${server.proxy}/${server.name}`);
  const isAdminDown = isDrained || (state !== 'UP' && state !== 'DOWN' && !isUnresolved(server));
  // Agent checks continue during maintenance, when the agent is usually stopped with its server.
  const isAgentCheckFailing = state !== 'MAINT' && failedAgentStatus.test(server.text('agent_status'));
  const [, port] = /:(\d+)$/.exec(server.text('addr')) ?? [];
  return [
    {
      backend: server.proxy,
      name: server.name,
      isUp: state === 'UP' && !isAdminDown,
      address: normalizeHost(server.text('addr').replace(/:\d+$/, '')),
      ...(port === undefined ? {} : { port: Number(port) }),
      ...(isAdminDown ? { isAdminDown } : {}),
      ...(isAgentCheckFailing ? { isAgentCheckFailing } : {}),
    },
  ];
}
