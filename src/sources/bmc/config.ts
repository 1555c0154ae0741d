import { isIP } from 'node:net';
import * as z from 'zod';
import { passwordKeys, serverTrustKeys } from '../../config/http-access.ts';
import { secretFile } from '../../config/secret.ts';
import { withoutLogin } from '../../config/web-url.ts';

const flag = (description: string) => z.boolean().optional().describe(description);

/** Login and protocol settings, which are allowed in `defaults` and in each target. */
const loginKeys = {
  protocol: z.enum(['ipmi', 'redfish']).optional().describe('`ipmi` (default) or `redfish`.'),
  port: z.int().min(1).max(65535).optional().describe('Default: 623 for IPMI, 443 for Redfish.'),
  user: z.string().max(64).optional().describe('User of the BMC. IPMI allows 16 bytes; "" is the null user.'),
  password_file: passwordKeys.password_file.describe('File with the password. IPMI allows 20 bytes.'),
  password: passwordKeys.password,
  privilege: z
    .enum(['user', 'operator', 'administrator'])
    .optional()
    .describe(
      'IPMI: privilege level of the session. `user` (default) is sufficient except for PMBus, and for DCMI on some boards.',
    ),
  cipher_suite: z
    .union([z.literal('auto'), z.literal(3), z.literal(17)])
    .optional()
    .describe('IPMI: `auto` (default) uses the strongest cipher suite of the BMC.'),
  bmc_key_file: secretFile().optional().describe('IPMI: file with the BMC key Kg, if one is set.'),
  keep_session: flag('IPMI: keep a session open (default), or close it after each cycle.'),
  window: z.int().min(1).max(8).optional().describe('IPMI: maximum number of parallel requests; default 4.'),
  name_only_lookup: flag('IPMI: `false` for BMCs that look up users by both name and privilege.'),
  ignore_scanning_disabled: flag(
    'IPMI: `true` for BMCs that report working sensors as not scanned (Dell R410, HP rx3600).',
  ),
  assume_bmc_owner: flag('IPMI: `true` for BMCs that assign their own sensors to another controller (Fujitsu RX300).'),
  supermicro_pmbus: flag(
    'IPMI: `true` reads the input power of Supermicro power supplies; requires `privilege: administrator`.',
  ),
  authentication: z
    .enum(['basic', 'session'])
    .optional()
    .describe('Redfish: `basic` (default) creates no session on the BMC; `session` logs in once.'),
  ca_file: serverTrustKeys.ca_file.describe('Redfish: CA certificate (PEM) for the certificate of the BMC.'),
  server_certificate: serverTrustKeys.server_certificate.describe('Redfish: pinned certificate (PEM) of the BMC.'),
  server_fingerprint: serverTrustKeys.server_fingerprint.describe(
    'Redfish: SHA-256 fingerprint of the pinned certificate of the BMC.',
  ),
  plain_http: flag('Redfish: `true` uses HTTP without TLS and sends the password unencrypted.'),
  max_body_bytes: z.int().min(1024).optional().describe('Redfish: maximum size of a response; default 4 MiB.'),
};

const withDefault = (key: z.ZodOptional<z.ZodBoolean>, value: boolean) =>
  key
    .unwrap()
    .default(value)
    .describe(key.description ?? '');

const loginKeysWithDefaults = {
  ...loginKeys,
  protocol: loginKeys.protocol.unwrap().default('ipmi').describe('`ipmi` or `redfish`.'),
  keep_session: loginKeys.keep_session
    .unwrap()
    .default(true)
    .describe('IPMI: keep a session open, or close it after each cycle.'),
  name_only_lookup: withDefault(loginKeys.name_only_lookup, true),
  ignore_scanning_disabled: withDefault(loginKeys.ignore_scanning_disabled, false),
  assume_bmc_owner: withDefault(loginKeys.assume_bmc_owner, false),
  supermicro_pmbus: withDefault(loginKeys.supermicro_pmbus, false),
  plain_http: withDefault(loginKeys.plain_http, false),
};

function isCidr(text: string): boolean {
  const [address = '', prefix = '', ...rest] = text.split('/');
  const family = isIP(address);
  return rest.length === 0 && family !== 0 && /^\d+$/.test(prefix) && Number(prefix) <= (family === 6 ? 128 : 32);
}

export const bmcConfig = z
  .strictObject({
    defaults: z.strictObject(loginKeysWithDefaults).prefault({}).describe('Defaults for all targets.'),
    targets: z
      .array(
        z.strictObject({
          member: z.string().min(1).describe('Name of the server in the cluster, used as the label `member`.'),
          address: z
            .string()
            .min(1)
            .overwrite(withoutLogin)
            .describe('Address or host name of the BMC, without a port.'),
          ...loginKeys,
        }),
      )
      .default([])
      .describe('BMCs that `/metrics` exposes. Their settings override `defaults`.'),
    fleet: z
      .strictObject({
        modules: z
          .record(
            z.string().regex(/^[a-z][a-z0-9_-]*$/, 'not a name: lower case letters, digits, _ and -'),
            z.strictObject(loginKeysWithDefaults),
          )
          .default({})
          .describe('Credentials by name for `/probe?source=bmc&module=NAME`. `default` is used without `module`.'),
        allow: z
          .array(z.string().refine(isCidr, 'not a range of addresses: 10.0.2.0/24 or 2001:db8::/64'))
          .default([])
          .describe('Additional address ranges that can be probed. Credentials are never sent to other addresses.'),
        members: z
          .array(
            z.strictObject({
              member: z.string().min(1).describe('Value of the label `member`.'),
              address: z
                .string()
                .min(1)
                .overwrite(withoutLogin)
                .describe('Address or host name of the BMC, as in the probe.'),
              module: z.string().default('default').describe('Name of the credentials in `modules`.'),
            }),
          )
          .default([])
          .describe('BMCs that `/service-discovery/bmc` returns to Prometheus.'),
      })
      .prefault({})
      .describe('Large numbers of BMCs that Prometheus discovers, shards and probes individually.'),
  })
  .refine(({ fleet, targets }) => targets.length > 0 || Object.keys(fleet.modules).length > 0, {
    message: 'configure BMCs in targets, or credentials in fleet.modules',
    path: ['targets'],
  })
  .refine(({ fleet: { members, modules } }) => members.every(({ module }) => modules[module]), {
    message: 'a member has an unknown module',
    path: ['fleet', 'members'],
  })
  .refine(({ targets }) => new Set(targets.map(({ member }) => member)).size === targets.length, {
    message: 'two targets have the same member',
    path: ['targets'],
  })
  .describe('BMCs: sensors, power supplies, chassis and event log, over IPMI 2.0 or Redfish.');

export type BmcConfig = z.output<typeof bmcConfig>;
export type BmcTargetConfig = BmcConfig['targets'][number];
