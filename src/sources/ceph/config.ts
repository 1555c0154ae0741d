import * as z from 'zod';
import { duration } from '../../config/duration.ts';
import { checkAccess, identityKeys, passwordKeys, serverTrustKeys } from '../../config/http-access.ts';
import { webUrl } from '../../config/web-url.ts';
import { SourceError } from '../../engine/errors.ts';
import type { TargetSettings } from '../../engine/source.ts';
import {
  formatAddress,
  type MonitorAddress,
  parseMonitor,
  readMonHost,
  splitMonitors,
} from '../../protocols/ceph/monitor/address.ts';
import type { Monitor } from '../../protocols/ceph/monitor/probe.ts';
import { requiredCapabilities } from '../../protocols/ceph-monitor/commands.ts';
import { readText } from '../../protocols/text-file.ts';

const httpUrl = () => webUrl('http://10.0.0.11:9283');

const addressSchema = () =>
  z.string().transform((text, context): readonly MonitorAddress[] => {
    try {
      return parseMonitor(text);
    } catch (error) {
      context.addIssue((error as Error).message);
      return z.NEVER;
    }
  });

const monitorSchema = () =>
  z.union(
    [
      addressSchema().transform((addresses): Monitor => ({ label: labelOf(addresses), addresses })),
      z
        .strictObject({ name: z.string().min(1), addresses: z.array(addressSchema()).min(1) })
        .transform(({ name, addresses }): Monitor => ({ label: name, addresses: addresses.flat() })),
    ],
    { error: ({ input }) => (Array.isArray(input) ? 'put the brackets in quotes: "[v2:…,v1:…]"' : undefined) },
  );

/** Returns the host of the first address, with its port unless that is a default port. */
function labelOf(addresses: readonly MonitorAddress[]): string {
  const { host, port } = addresses[0] as MonitorAddress;
  return port === 3300 || port === 6789 ? host : formatAddress({ host, port });
}

/** Properties of a pool that managers do not report. With `monitor_keyring`, they are read from the monitors. */
const poolSchema = () =>
  z.strictObject({
    size: z.int().min(1).optional().describe('Number of copies, or of data and coding chunks.'),
    min_size: z.int().min(1).optional().describe('Minimum number of copies for IO.'),
    rule: z.string().min(1).optional().describe('CRUSH rule.'),
    device_class: z.string().min(1).optional().describe('Device class of the CRUSH rule, such as `hdd`.'),
    failure_domain: z.string().min(1).optional().describe('Failure domain: `host`, `rack` or `osd`.'),
  });

export const cephConfig = z
  .strictObject({
    managers: z
      .array(httpUrl())
      .min(1)
      .describe(
        'URLs of the prometheus module of all managers, such as `http://10.0.0.11:9283`. rackwatch detects the active manager.',
      ),
    ...passwordKeys,
    ...identityKeys,
    ...serverTrustKeys,
    monitors: z
      .array(monitorSchema())
      .default([])
      .describe(
        'Addresses of all monitors: `10.0.0.11` (default ports), `[v2:10.0.0.11:3300,v1:10.0.0.11:6789]` as in `mon_host`, or ' +
          '`{ name: a, addresses: [...] }`. Required to detect a lost quorum, which the managers do not report.',
      ),
    monitor_keyring: z
      .string()
      .min(1)
      .optional()
      .describe(
        'Keyring with the key of `monitor_user`. rackwatch then also reads the monitors, and prefers their data to those of the managers. ' +
          `Requires \`monitors\`, and a user with read access: \`ceph auth get-or-create client.rackwatch mon '${requiredCapabilities}'\`.`,
      ),
    monitor_user: z
      .string()
      .regex(/^client\../, 'not a user such as client.rackwatch')
      .default('client.rackwatch')
      .describe('Ceph user whose key is in `monitor_keyring`.'),
    monitor_modes: z
      .array(z.enum(['secure', 'crc']))
      .min(1)
      .default(['secure'])
      .describe(
        'Allowed modes of connections to monitors, in order of preference. `crc` neither encrypts nor authenticates data after the login; it is required for `ms_mon_service_mode = crc`.',
      ),
    conf: z
      .string()
      .min(1)
      .optional()
      .describe('ceph.conf with the monitors in `mon_host`, as an alternative to `monitors`.'),
    families: z
      .enum(['core', 'all'])
      .default('core')
      .describe(
        'Native Ceph metrics to expose with `collectors.families: true`: `core` omits most performance counters, and `all` omits nothing. docs/systems/ceph.md has the list.',
      ),
    exporters: z
      .array(httpUrl())
      .default([])
      .describe(
        'URLs of all ceph-exporters, such as `http://10.0.0.11:9926`. Used if the managers have no performance counters (Reef and later).',
      ),
    admin_sockets: z
      .string()
      .min(1)
      .optional()
      .describe(
        'Directory of the admin sockets, such as `/var/run/ceph`, if rackwatch runs on a Ceph host. Enables latency histograms.',
      ),
    pools: z
      .record(z.string(), poolSchema())
      .default({})
      .describe(
        'Settings of pools by name, for values that the managers do not report: `lxd-ssd: { min_size: 2, device_class: ssd }`. ' +
          'They override reported values, except for `preflight`.',
      ),
    pool_defaults: poolSchema()
      .prefault({})
      .describe('Defaults for pools for which the managers do not report a value: `{ failure_domain: host }`.'),
    frozen_after: duration()
      .prefault('60s')
      .describe(
        'Time without progress after which the data of the managers and monitors count as outdated. rackwatch waits for at least three times the `scrape_interval` of the prometheus module.',
      ),
  })
  .superRefine(checkAccess)
  .refine(({ conf, monitors }) => conf === undefined || monitors.length === 0, {
    message: 'monitors and conf are mutually exclusive',
    path: ['conf'],
  })
  .refine(
    ({ conf, monitor_keyring, monitors }) => monitor_keyring === undefined || conf !== undefined || monitors.length > 0,
    { message: 'monitor_keyring needs monitors, or conf', path: ['monitor_keyring'] },
  )
  .describe('Ceph: capacity, latency, health, pools, OSDs, RBD images, monitors.');

export type CephConfig = z.output<typeof cephConfig>;
export type CephSettings = CephConfig & TargetSettings;

/** Monitors from the configuration, or from the configured ceph.conf. @throws SourceError if the file contains none */
export function loadMonitors({ monitors, conf }: CephConfig): readonly Monitor[] {
  if (conf === undefined) return mergeByLabel(monitors);
  const monHost = readMonHost(readText(conf));
  if (monHost === undefined) throw new SourceError('not_found', `${conf}: no mon_host in [global]`);
  const confMonitors = splitMonitors(monHost).map((text) => {
    const addresses = parseMonitor(text);
    return { label: labelOf(addresses), addresses };
  });
  return mergeByLabel(confMonitors);
}

/** Without brackets or quotes, `v2:10.0.0.11:3300,v1:10.0.0.11:6789` is parsed as two entries for one monitor. */
function mergeByLabel(monitors: readonly Monitor[]): readonly Monitor[] {
  const byLabel = new Map<string, MonitorAddress[]>();
  for (const { addresses, label } of monitors) byLabel.getOrInsert(label, []).push(...addresses);
  return [...byLabel].map(([label, addresses]) => ({ label, addresses }));
}

/** Maps a Ceph host to its member, by default of the same name. Returns '' (no label) if `host` is undefined. */
export const memberOf = ({ members }: Pick<CephSettings, 'members'>, host: string | undefined): string =>
  host === undefined ? '' : (members.get(host) ?? host);
