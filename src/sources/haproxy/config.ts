import * as z from 'zod';
import { checkAccess, identityKeys, passwordKeys, serverTrustKeys } from '../../config/http-access.ts';
import {
  checkServices,
  duplicateNameMessage,
  haveUniqueNames,
  instanceKeys,
  serviceKeys,
  socketPath,
} from '../../config/services.ts';
import { webUrl } from '../../config/web-url.ts';

const absolutePath = z.string().regex(/^\//, 'not an absolute path');

/** Default paths in Debian. */
export const defaultSockets = { socket: '/run/haproxy/admin.sock', master_socket: '/run/haproxy-master.sock' };

/** Keys that are only allowed together with `metrics`. */
const httpKeys = { ...passwordKeys, ...identityKeys, ...serverTrustKeys };

/** A load balancer, which is read from local sockets, a `stats socket` with a TCP port, or a metrics URL. */
const balancerSchema = z
  .strictObject({
    ...serviceKeys,
    socket: socketPath.optional().describe(`\`stats socket\` on this host; default \`${defaultSockets.socket}\`.`),
    master_socket: socketPath
      .optional()
      .describe(`Socket of the master process (-S) on this host; default \`${defaultSockets.master_socket}\`.`),
    address: z
      .union([z.ipv4(), z.ipv6()], { error: 'not an IP address' })
      .optional()
      .describe('Address of a `stats socket` with a TCP port. It has neither authentication nor encryption.'),
    port: z.int().min(1).max(65535).optional().describe('TCP port of the `stats socket` at `address`.'),
    metrics: webUrl('https://10.0.0.5:8404/metrics')
      .optional()
      .describe(
        'URL of the HAProxy metrics, such as `https://10.0.0.5:8404/metrics`, if no socket is accessible. The metrics have less information than a socket.',
      ),
    ...httpKeys,
  })
  .superRefine(checkAccess)
  .superRefine(checkAccessType);

export const haproxyConfig = z
  .strictObject({
    ...instanceKeys,
    socket: absolutePath
      .default(defaultSockets.socket)
      .describe('`stats socket` of haproxy.cfg. `level operator` or `admin` also provides the addresses of servers.'),
    master_socket: absolutePath
      .default(defaultSockets.master_socket)
      .describe('Socket of the master process (-S), which reports failed reloads and old workers. Optional.'),
    servers: z
      .array(balancerSchema)
      .refine(haveUniqueNames, duplicateNameMessage)
      .prefault([])
      .describe('Load balancers that are not discovered.'),
  })
  .superRefine(checkServices)
  .describe('HAProxy: frontends, backends and their servers, on every load balancer.');

/** Only one type of access is allowed: local sockets, a TCP port or a metrics URL. */
function checkAccessType(server: Readonly<Record<string, unknown>>, context: z.core.$RefinementCtx): void {
  const addIssue = (key: string, message: string) => context.addIssue({ code: 'custom', path: [key], message });
  const keysByAccessType = [
    ['socket', 'master_socket'],
    ['address', 'port'],
    ['metrics', ...Object.keys(httpKeys)],
  ];
  // The first configured key of each type. It is one of `httpKeys` only if `metrics` is missing.
  const [first, second] = keysByAccessType.flatMap((keys) => keys.find((key) => server[key] !== undefined) ?? []);
  if (first !== undefined && second !== undefined) addIssue(second, `${first} and ${second} are mutually exclusive`);
  else if (first !== undefined && first in httpKeys) addIssue(first, `${first} needs metrics`);
  else if ((server['address'] === undefined) !== (server['port'] === undefined))
    addIssue(first ?? '', 'address and port must be set together');
}

export type BalancerConfig = z.output<typeof balancerSchema>;
