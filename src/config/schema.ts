import * as z from 'zod';
import type { AnyInsight } from '../engine/insight.ts';
import type { AnySource } from '../engine/source.ts';
import { duration } from './duration.ts';
import { expectationsConfig } from './expectations.ts';
import { checkAccess, identityKeys, passwordKeys, serverTrustKeys, tokenKeys } from './http-access.ts';
import { limitsConfig } from './limits.ts';
import { notMonitoredConfig } from './not-monitored.ts';
import { notifyConfig } from './notify.ts';
import { hasValidPort, invalidPortMessage } from './port.ts';
import { ConfigError } from './problems.ts';
import { proxyConfig } from './proxy.ts';
import { targetSettings } from './settings.ts';
import { webUrl } from './web-url.ts';

/** `host:port`, `[v6]:port` or `:port`. */
const listenAddress = z
  .string()
  .regex(
    /^(\[[0-9a-fA-F:.%]+\]|[^\s:[\]]*):\d{1,5}$/,
    'not an address: use HOST:PORT, with an IPv6 address in brackets',
  )
  .refine(hasValidPort, invalidPortMessage);

/** @throws ConfigError */
export function parseListen(text: string): string {
  const { error } = listenAddress.safeParse(text);
  if (error) throw new ConfigError([`--listen: ${error.issues[0]?.message}`]);
  return text;
}

export function configSchema(sources: readonly AnySource[], insights: readonly AnyInsight[] = []) {
  return z.strictObject({
    listen: listenAddress
      .default('127.0.0.1:9947')
      .describe(
        'Address of the HTTP server. Use `"[::]:9947"`, in quotes, for every address of the host. An address beyond loopback needs a login in `web_config_file`, or `login: none`.',
      ),
    login: z
      .literal('none', { error: 'the only value is none; web_config_file sets up a login' })
      .optional()
      .describe(
        'With `none`, `serve` may listen beyond loopback without a login, so everyone who reaches the port can read the metrics and the web UI. A login in `web_config_file` still applies.',
      ),
    scrape_timeout: duration()
      .prefault('10s')
      .describe('Timeout of a scrape if the request has no header X-Prometheus-Scrape-Timeout-Seconds.'),
    read_interval: z
      .union(
        [z.literal(false), duration().refine((ms) => !(ms < 1000), 'shorter than 1s: use false to switch it off')],
        { error: 'expected false, or a duration such as 15s' },
      )
      .prefault('15s')
      .describe(
        'How often `serve` reads a target that nobody has scraped within this time, from 1s to a quarter of the shortest `stale_after`. `min_age` still applies. With `false`, only requests such as scrapes read the targets.',
      ),
    only_used_metrics: z
      .boolean()
      .default(false)
      .describe(
        'Export only the metrics that the shipped dashboards and rules read, and the usage of instances and servers. The web UI and the alerts stay the same.',
      ),
    hosts: z
      .array(z.string().regex(/^[A-Za-z0-9_.-]+$/, 'not a host name'))
      .default([])
      .describe(
        'Allowed host names in requests: `[rackwatch.example.net]`. IP addresses, localhost, names without a dot and the fully qualified name of the machine are always allowed. Other names are refused, as a protection from DNS rebinding. Health checks accept any name. Without this key, so do `/metrics`, `/probe` and `/service-discovery` if there is a login or `login: none`.',
      ),
    reload_by_http: z
      .boolean()
      .default(false)
      .describe('Allow POST /-/reload to reload the configuration, like SIGHUP.'),
    accept_by_http: z
      .boolean()
      .default(false)
      .describe(
        'Show buttons in the web UI that accept a fault and announce planned work. It also needs `basic_auth_users` in the web configuration.',
      ),
    web_config_file: z
      .string()
      .min(1)
      .optional()
      .describe(
        'TLS and basic authentication of the HTTP server, in the format of the Prometheus exporter toolkit. If the file does not exist, `rackwatch configure` creates it with a login.',
      ),
    links: z
      .strictObject({
        rackwatch: webUrl()
          .optional()
          .describe('Address at which people open rackwatch, for links in notifications and dashboards.'),
        grafana: webUrl()
          .optional()
          .describe('Address of Grafana for links in the web UI: https://grafana.example.net.'),
        alertmanager: webUrl()
          .optional()
          .describe(
            'Address of Alertmanager, for links and firing alerts in the web UI, the check that alerts arrive, and the weekly report. With `notify`, rackwatch otherwise tries 127.0.0.1:9093.',
          ),
        prometheus: webUrl().optional().describe('Address of Prometheus, for the history in the web UI.'),
        cluster: z
          .string()
          .min(1)
          .optional()
          .describe('Value of the label `cluster` for this cluster, if Prometheus monitors several.'),
        ...serverTrustKeys,
        ...identityKeys,
        ...passwordKeys,
        ...tokenKeys,
      })
      .superRefine(checkAccess)
      .prefault({})
      .describe(
        'Addresses of rackwatch, Grafana, Prometheus and Alertmanager. The keys for TLS and authentication apply to requests of rackwatch to Prometheus and Alertmanager.',
      ),
    notify: notifyConfig,
    proxy: proxyConfig.optional(),
    log: z
      .strictObject({
        level: z
          .enum(['fatal', 'error', 'warn', 'info', 'debug', 'trace'])
          .default('info')
          .describe('Lowest level that is logged.'),
      })
      .prefault({})
      .describe('Logging: JSON lines on standard error.'),
    sources: z
      .strictObject(Object.fromEntries(sources.map((source) => [source.name, sourceSchema(source).optional()])))
      .prefault({})
      .refine((settings) => Object.values(settings).some((source) => source !== undefined), 'no source is configured')
      .superRefine((settings, context) => rejectConflictingSources(sources, settings, context))
      .describe('Systems to monitor. At least one is required.'),
    not_monitored: notMonitoredConfig,
    members: membersSchema(sources),
    expectations: expectationsConfig,
    limits: limitsConfig,
    insights: z
      .strictObject(Object.fromEntries(insights.map((insight) => [insight.name, insightSchema(insight)] as const)))
      .prefault({})
      .describe('Metrics derived from several sources. Disable one with `name: false`.'),
  });
}

export type Config = z.output<ReturnType<typeof configSchema>> & {
  /** Absolute path of the file from which it was loaded. The generated passwords are beside it. */
  readonly file?: string;
};

/** Rejects LXD and Incus together: facts of two clusters would be mixed. */
function rejectConflictingSources(sources: readonly AnySource[], settings: object, context: z.RefinementCtx): void {
  const isConfigured = (name: string) => (settings as Readonly<Record<string, unknown>>)[name] !== undefined;
  for (const { name, conflictsWith } of sources) {
    if (conflictsWith === undefined || !isConfigured(name) || !isConfigured(conflictsWith)) continue;
    const message = `${conflictsWith} is configured as well: run one rackwatch per cluster`;
    context.addIssue({ code: 'custom', path: [name], message });
  }
}

/** Schema of `members:`. A member has one key, such as `ceph_host`, for each source that has its own host names. */
function membersSchema(sources: readonly AnySource[]) {
  const keys = sources.flatMap(({ memberKey }) => (memberKey ? [memberKey] : []));
  const keySchemas = keys.map(({ help, key }) => [key, z.string().min(1).optional().describe(help)] as const);
  return z
    .record(z.string().min(1), z.strictObject(Object.fromEntries(keySchemas)))
    .superRefine((members, context) => {
      for (const { key } of keys) rejectDuplicateNames(members, key, context);
    })
    .default({})
    .describe(
      'Names of LXD members in other systems, if they differ: `abydos: { ceph_host: node1, chassis: node1.example.net }`.',
    );
}

type Members = Readonly<Record<string, Readonly<Record<string, string | undefined>>>>;

/** Reports every member that shares a name with another one, because either may be wrong. */
function rejectDuplicateNames(members: Members, key: string, context: z.core.$RefinementCtx): void {
  const entries = Object.entries(members);
  for (const [member, { [key]: name }] of entries) {
    const other = entries.find(([otherMember, names]) => otherMember !== member && names[key] === name)?.[0];
    if (name === undefined || other === undefined) continue;
    context.addIssue({ code: 'custom', path: [member, key], message: `${other} has the same ${key}: ${name}` });
  }
}

function sourceSchema(source: AnySource) {
  const sourceKeys = source.configSchema as z.ZodObject;
  const schema = sourceKeys
    .safeExtend(targetSettings(source.collectors, source.defaults))
    // The negated comparison lets an invalid duration (NaN) pass, so that it is not reported twice.
    .refine(({ min_age, stale_after }) => !(Number(min_age) > Number(stale_after)), {
      message: 'longer than stale_after: values would disappear before the next read',
      path: ['min_age'],
    });
  // safeExtend and refine drop the description and examples.
  const meta = sourceKeys.meta();
  return meta ? schema.meta(meta) : schema;
}

/** An insight is enabled by default. Its value is a boolean, or a mapping if the insight has settings. */
function insightSchema({ configSchema: keys, help }: AnyInsight) {
  const schema = keys
    ? z.union([z.boolean(), keys], { error: 'expected true, false or a mapping of keys' })
    : z.boolean();
  return schema.default(true).describe(help);
}

/** The label `cluster` in the files of `configure`. */
export const clusterLabelOf = ({ links, sources }: Pick<Config, 'links' | 'sources'>): string =>
  links.cluster ?? ['lxd', 'incus'].find((name) => sources[name]) ?? 'rackwatch';
