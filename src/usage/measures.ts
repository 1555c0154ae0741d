export type Unit =
  | 'ratio'
  | 'cores'
  | 'bytes'
  /** Bytes per second of a disk. */
  | 'throughput'
  /** Bytes per second of a link, which are shown as bits. */
  | 'traffic'
  | 'seconds'
  | 'perSecond'
  | 'watts'
  | 'celsius'
  | 'rpm'
  | 'number';

/** The values that have a past, with their units. The comments name the ids of their series. */
const graphed = {
  // PROJECT/NAME
  instanceCpu: 'cores',
  instanceMemory: 'bytes',
  instanceReceive: 'traffic',
  instanceSend: 'traffic',
  instanceRead: 'throughput',
  instanceWrite: 'throughput',
  instanceLatency: 'seconds',
  // The member.
  serverCpu: 'ratio',
  serverMemory: 'bytes',
  serverLoad: 'number',
  serverPower: 'watts',
  serverTemperature: 'celsius',
  serverFans: 'rpm',
  // The member, followed by the mount point.
  filesystemUsed: 'bytes',
  filesystemSize: 'bytes',
  // MEMBER/DEVICE
  linkReceive: 'traffic',
  linkSend: 'traffic',
  // POOL, or POOL/MEMBER for a local pool.
  poolUsed: 'bytes',
  poolSize: 'bytes',
  // The id of a `Volume`.
  volumeUsed: 'bytes',
  // The name of the Ceph pool.
  cephPoolStored: 'bytes',
  cephPoolSize: 'bytes',
  cephPoolRead: 'throughput',
  cephPoolWrite: 'throughput',
  cephPoolOperations: 'perSecond',
  // The number of the OSD, or `WHOLE` for all.
  osdUsed: 'bytes',
  osdLatency: 'seconds',
  osdOperations: 'perSecond',
  // PROJECT/NAME
  networkReceive: 'traffic',
  networkSend: 'traffic',
  // The router.
  routerSessions: 'number',
  routerRoutes: 'number',
  // The switch.
  switchCpu: 'ratio',
  // SWITCH/PORT
  portReceive: 'traffic',
  portSend: 'traffic',
  // SOURCE/TARGET
  serviceRequests: 'perSecond',
  // SOURCE/NAME, of a probe or of the target of DNS queries
  probeLatency: 'seconds',
  // `WHOLE`, or `PARTIAL` while a summand is unknown.
  totalCpu: 'ratio',
  totalMemory: 'bytes',
  totalPower: 'watts',
  totalTemperature: 'celsius',
  wanReceive: 'traffic',
  wanSend: 'traffic',
  haproxyRequests: 'perSecond',
  nginxRequests: 'perSecond',
  unboundRequests: 'perSecond',
  nsdRequests: 'perSecond',
} as const satisfies Record<string, Unit>;

/** Values without a past, with the same ids. */
const current = {
  instanceDiskUsed: 'bytes',
  instanceDiskSize: 'bytes',
  osdSize: 'bytes',
  /** ROUTER/VRF/PEER */
  peerReceived: 'number',
  peerAdvertised: 'number',
} as const satisfies Record<string, Unit>;

export const units = { ...graphed, ...current };
export type Measure = keyof typeof units;

export const hasGraph = (measure: Measure): boolean => measure in graphed;

export const graphedMeasures = Object.keys(graphed) as readonly Measure[];

export const isOfInstance = (measure: Measure): boolean => measure.startsWith('instance');

/** Whether `id` is the name of an instance, as for its root disk. @param kind a measure, or the kind of an uptime */
export const isNamedAfterInstance = (kind: string, id: string): boolean =>
  kind.startsWith('instance') || (kind === 'volumeUsed' && id.indexOf('/') === id.lastIndexOf('/'));

/** A job can bring its own instances, volumes and networks. */
const shortLived = new Set(graphedMeasures.filter((measure) => /^(instance|volume|network)/.test(measure)));
export const canBeShortLived = (measure: Measure): boolean => shortLived.has(measure);

/** Servers have no such values of their own, so their graphs add up those of the instances. */
export const summedMeasures: readonly Measure[] = ['instanceRead', 'instanceWrite', 'instanceReceive', 'instanceSend'];

export const WHOLE = '';
export const PARTIAL = 'partial';

/** The sources that count requests, with the counter of each. */
export const requestCounters = {
  haproxy: 'haproxy_frontend_http_requests_total',
  nginx: 'nginx_http_requests_total',
  unbound: 'unbound_queries_total',
  nsd: 'nsd_queries_total',
} as const;
export type ServiceSource = keyof typeof requestCounters;
export const serviceSources = Object.keys(requestCounters) as readonly ServiceSource[];
