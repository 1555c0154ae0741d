import * as z from 'zod';
import { checkAccess } from '../../config/http-access.ts';
import { hasCredentials, lxdAccessKeys } from '../../config/lxd-access.ts';
import { hasValidPort, invalidPortMessage } from '../../config/port.ts';
import { secretFile } from '../../config/secret.ts';
import { socketPath } from '../../config/services.ts';
import { withoutLogin } from '../../config/web-url.ts';
import { daemons } from '../../protocols/vty/commands.ts';
import type { VtyAddress } from '../../protocols/vty/dial.ts';

const vtyPattern = /^(\/.+|[^:]+|tcp:(\[[0-9a-fA-F:.]+\]|[^:[\]/\s]+):\d{1,5})$/;

/** `/run/frr/bgpd.vty` or `tcp:10.0.0.1:2605`, with an IPv6 address in brackets. */
const vtyAddress = z
  .string()
  .refine((text) => vtyPattern.test(text), 'neither a path nor tcp:HOST:PORT')
  .refine(hasValidPort, invalidPortMessage)
  .transform((text): VtyAddress => {
    const match = /^tcp:\[?(.+?)\]?:(\d+)$/.exec(text);
    return match ? { host: match[1] as string, port: Number(match[2]) } : { path: text };
  });

const sockets = z
  .union([
    socketPath,
    z.strictObject(
      Object.fromEntries(daemons.map((name) => [name, vtyAddress.optional()])) as Record<
        (typeof daemons)[number],
        z.ZodOptional<typeof vtyAddress>
      >,
    ),
  ])
  .describe('Directory of the FRR sockets, or the socket of each daemon: a path, or tcp:HOST:PORT of a proxy.');

const lxdAccess = {
  ...lxdAccessKeys,
  endpoints: lxdAccessKeys.endpoints.optional(),
  certificate: lxdAccessKeys.certificate.describe(
    'Client certificate (PEM) with permission to run commands in the routers. Not required for a unix socket.',
  ),
};

const sshAccess = z.strictObject({
  address: z.string().min(1).overwrite(withoutLogin),
  port: z.int().min(1).max(65535).default(22),
  user: z.string().min(1).describe('User in the group frrvty of the router.'),
  key_file: secretFile(),
  host_keys: z
    .array(z.string().regex(/^(ssh|ecdsa)-\S+ [A-Za-z0-9+/=]+( .*)?$/, 'not a public key such as ssh-ed25519 AAAA…'))
    .min(1)
    .describe('Public host keys of the router, in the format of `ssh-keyscan` without the host name.'),
  sockets: z
    .string()
    .regex(/^\//, 'not an absolute path')
    .default('/var/run/frr')
    .describe('Directory of the FRR sockets on the router.'),
});

const router = z
  .strictObject({
    name: z.string().min(1).describe('Value of the label `router`.'),
    sockets: sockets.optional(),
    lxd: z
      .strictObject({ project: z.string().min(1).default('default'), instance: z.string().min(1), ...lxdAccess })
      .superRefine(checkAccess)
      .optional()
      .describe(
        'LXD instance of the router, in which rackwatch runs vtysh through the LXD API. Missing keys are taken from `frr: lxd:`.',
      ),
    ssh: sshAccess.optional().describe('Access by SSH with forwarded sockets.'),
  })
  .refine(
    ({ lxd, sockets, ssh }) => [lxd, sockets, ssh].filter((access) => access !== undefined).length === 1,
    'exactly one of sockets, lxd and ssh is required',
  );

type LxdAccess = Partial<z.output<z.ZodObject<typeof lxdAccess>>>;

/** If a router sets one key of a group, it inherits no key of that group from `sources.frr.lxd`. */
const alternativeKeys = [
  ['ca_file', 'server_name', 'server_certificate', 'server_fingerprint'],
  ['certificate', 'key_file', 'token_file', 'token'],
] as const;

/** Returns the LXD access keys of a router. Missing keys are taken from `sources.frr.lxd`. */
export function mergeAccess(defaults: LxdAccess, access: LxdAccess): LxdAccess {
  const merged: LxdAccess = { ...defaults };
  for (const keys of alternativeKeys)
    if (keys.some((key) => access[key] !== undefined)) for (const key of keys) delete merged[key];
  return { ...merged, ...Object.fromEntries(accessEntries(access)) };
}

export const hasAccessKeys = (access: LxdAccess): boolean => accessEntries(access).length > 0;

/** The access keys that are set, with their values. Omits `project` and `instance`. */
const accessEntries = (access: LxdAccess) =>
  Object.entries(access).filter(([key, value]) => key in lxdAccess && value !== undefined);

const peerList = z.array(z.union([z.string().min(1), z.int().positive()])).default([]);

export const frrConfig = z
  .strictObject({
    lxd: z
      .strictObject(lxdAccess)
      .superRefine(checkAccess)
      .prefault({})
      .describe(
        'Connection to the LXD or Incus server of the routers. By default, that of the source `lxd` or `incus`.',
      ),
    routers: z
      .array(router)
      .min(1)
      .refine((list) => new Set(list.map(({ name }) => name)).size === list.length, 'two routers have the same name')
      .describe('The routers, each with one type of access: lxd, sockets or ssh.'),
    roles: z
      .strictObject({
        transit: peerList.describe('Providers: AS numbers, peer groups, or names of peers.'),
        host: peerList.describe('Servers of the cluster, in the same format.'),
        internal: peerList.describe('Other routers, in the same format. Peers in the same AS are internal by default.'),
      })
      .prefault({})
      .describe('Roles of peers. Unlisted peers have the role `internal` in the AS of the router, otherwise `other`.'),
    prefixes: z
      .array(z.union([z.cidrv4(), z.cidrv6()], { error: 'not a prefix such as 192.0.2.0/24' }))
      .default([])
      .describe('Prefixes for which paths are counted, such as 203.0.113.53/32.'),
    neighbors_per_cycle: z
      .int()
      .min(1)
      .max(1000)
      .default(32)
      .describe(
        'Maximum number of peers whose details are read in a cycle. If there are more, they are read in turns.',
      ),
  })
  .superRefine(({ lxd, routers }, context) => {
    for (const [index, { lxd: access }] of routers.entries()) {
      if (!access) continue;
      const addIssue = (message: string) =>
        context.addIssue({ code: 'custom', path: ['routers', index, 'lxd'], message });
      if (!hasCredentials(mergeAccess(lxd, access)))
        addIssue('an https endpoint needs certificate and key_file, here or in frr: lxd:');
      if (!(access.endpoints ?? lxd.endpoints)) addIssue('endpoints is missing, here and in frr: lxd:');
    }
  })
  .describe('FRR: BGP, BFD, VRRP and routes of the routers, over vty sockets, LXD exec or SSH.');

/** Adds the key `collectors`, which all sources have, because the collector `bgp` checks if `neighbors` is disabled. */
export type FrrConfig = z.output<typeof frrConfig> & {
  readonly collectors: { readonly neighbors?: boolean | undefined };
};
export type RouterConfig = z.output<typeof router>;
export type LxdConfig = z.output<typeof frrConfig>['lxd'];
