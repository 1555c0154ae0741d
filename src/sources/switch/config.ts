import * as z from 'zod';
import { secretEnv, secretFile } from '../../config/secret.ts';
import { withoutLogin } from '../../config/web-url.ts';

/**
 * A regular expression that serializes to its source text instead of `{}`. This is needed because a reload compares
 * configurations as JSON, and `/config` shows that JSON.
 */
class SerializableRegExp extends RegExp {
  toJSON(): string {
    return this.source;
  }
}

const patternSchema = () =>
  z.string().transform((text, context) => {
    try {
      return new SerializableRegExp(text, 'i');
    } catch {
      context.addIssue('not a regular expression');
      return z.NEVER;
    }
  });

const desRefusal = "DES is insecure, and Node can't use it: switch the SNMP user to AES, and set `aes`";

const targetSchema = z
  .strictObject({
    name: z.string().min(1).describe('Value of the label `switch`.'),
    address: z.string().min(1).overwrite(withoutLogin).describe('Address or host name of the switch, without a port.'),
    port: z.int().min(1).max(65535).default(161).describe('UDP port of the SNMP agent.'),
    user: z.string().min(1).max(32).optional().describe('SNMPv3 user.'),
    authentication: z
      .enum(['sha', 'sha224', 'sha256', 'sha384', 'sha512', 'md5'])
      .default('sha')
      .describe('Authentication protocol. IOS up to 15 only supports `sha` and `md5`.'),
    password_file: secretFile().optional().describe('File with the authentication password, at least 8 characters.'),
    password: secretEnv().optional().describe('Alternative to the file: `{ env: NAME }`.'),
    privacy: z
      .enum(['aes', 'aes256r', 'aes256b', 'none'], { error: ({ input }) => (input === 'des' ? desRefusal : undefined) })
      .default('aes')
      .describe('Privacy protocol. `aes256r` is the Cisco variant of AES-256; `none` disables encryption.'),
    privacy_password_file: secretFile()
      .optional()
      .describe('File with the privacy password; default: the authentication password.'),
    privacy_password: secretEnv().optional().describe('Alternative to the file: `{ env: NAME }`.'),
    context: z.string().min(1).optional().describe('SNMPv3 context, if the agent has several.'),
    community_file: secretFile()
      .optional()
      .describe('File with an SNMPv2c community instead of a user. It is sent unencrypted.'),
    community: secretEnv().optional().describe('Alternative to the file: `{ env: NAME }`.'),
  })
  .superRefine(({ community, community_file, password, password_file, user }, context) => {
    const hasCommunity = (community ?? community_file) !== undefined;
    const report = (path: string, message: string) => context.addIssue({ code: 'custom', path: [path], message });
    if (user === undefined && !hasCommunity) report('user', 'either user, or community_file or community, is required');
    if (user !== undefined && hasCommunity)
      report('user', 'set either a user (SNMPv3) or a community (SNMPv2c), not both');
    if (user !== undefined && !(password ?? password_file))
      report('password_file', 'password_file or password is required');
  });

export const switchConfig = z
  .strictObject({
    targets: z
      .array(targetSchema)
      .min(1)
      .refine(
        (targets) => new Set(targets.map(({ name }) => name)).size === targets.length,
        'two switches have the same name',
      )
      .describe('The switches.'),
    roles: z
      .record(z.string().regex(/^[a-z][a-z0-9_]*$/, 'not a role: lower case letters, digits and _'), patternSchema())
      .prefault({ wan: '^wan\\b', uplink: '^uplink\\b', bmc: '\\bbmc\\b' })
      .describe(
        'Roles of ports, each with a regular expression for the port description (`ifAlias`). The first match applies. ' +
          'Default: `wan: "^wan\\b"`, `uplink: "^uplink\\b"` and `bmc: "\\bbmc\\b"`.',
      ),
  })
  .describe('Switches: ports, supplies, fans, temperatures, bundles and neighbours, by SNMP.');

export type SwitchConfig = z.output<typeof switchConfig>;
export type SwitchTargetConfig = SwitchConfig['targets'][number];
