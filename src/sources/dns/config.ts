import * as z from 'zod';
import { instanceRules, lxdAccessSchema } from '../../config/instance-rules.ts';
import { duplicateNameMessage, haveUniqueNames } from '../../config/services.ts';
import { normalizeHost } from '../../protocols/address.ts';

/**
 * Names can contain any octet, such as `/` in `0/25.2.0.192.in-addr.arpa`.
 * https://www.rfc-editor.org/rfc/rfc2181#section-11
 */
const domain = z.string().regex(/^(\.|(?=.{1,254}$)([!-\-/-~]{1,63}\.)*[!-\-/-~]{1,63}\.?)$/, 'not a domain name');
const address = z.union([z.ipv4(), z.ipv6()], { error: 'not an IP address' });
const port = z.int().min(1).max(65535).default(53);

const serverKeys = {
  instances: instanceRules,
  port: port.describe('Port of the discovered servers.'),
  servers: z
    .array(
      z.strictObject({
        name: z.string().min(1).describe('Value of the label `name`.'),
        project: z.string().min(1).optional().describe('Value of the label `project`, if it is an instance.'),
        member: z.string().min(1).optional().describe('Member on which it runs.'),
        address: address.describe('Unicast address of the server.'),
        port,
      }),
    )
    .refine(haveUniqueNames, duplicateNameMessage)
    .default([])
    .describe('Servers that are not discovered.'),
  anycast: z
    .array(address)
    .default([])
    .describe('Anycast addresses. They are monitored, but do not identify a server.'),
};

const hasServer = ({ instances, servers }: ServerGroup) => instances.length + servers.length > 0;
const noServerIssue = { message: 'configure instances or servers', path: ['instances'] };

/**
 * Accepts one group of servers or a list of groups. A server or anycast address may appear only once in the list,
 * because no metric label identifies the group.
 */
const oneOrMany = <G extends z.ZodType<ServerGroup>>(group: G) =>
  z.union([group, z.array(group).min(1)]).refine((value) => {
    if (!Array.isArray(value)) return true;
    const names = (value as readonly ServerGroup[]).flatMap(({ anycast, servers }) => [
      ...servers.map(({ member, name, project }) => JSON.stringify([project, name, member])),
      ...anycast.map(normalizeHost),
    ]);
    return new Set(names).size === names.length;
  }, 'two groups have the same server or anycast address');

type ServerGroup = z.output<z.ZodObject<typeof serverKeys>>;

/** Lists the groups and sets `group` to the configuration path, such as `authoritative` or `authoritative.0`. */
export function groupsOf<G extends object>(path: string, value: G | G[] | undefined) {
  if (Array.isArray(value)) return value.map((group, index) => ({ ...group, group: `${path}.${index}` }));
  return value ? [{ ...value, group: path }] : [];
}

const authoritative = z
  .strictObject({
    zones: z.array(domain).min(1).describe('Zones whose SOA record rackwatch requests from every server.'),
    ...serverKeys,
  })
  .refine(hasServer, noServerIssue);

const resolvers = z
  .strictObject({
    names: z.array(domain).min(1).describe('Names that must have an address, MX, SRV or PTR record.'),
    bogus_names: z
      .array(domain)
      .default([])
      .describe('Names with an invalid signature, which a validating resolver must reject.'),
    ...serverKeys,
  })
  .refine(hasServer, noServerIssue);

export const dnsConfig = z
  .strictObject({
    lxd: lxdAccessSchema('It only needs permission to list the instances.'),
    authoritative: oneOrMany(authoritative).optional().describe('Authoritative servers, such as NSD.'),
    resolvers: oneOrMany(resolvers).optional().describe('Resolvers, such as unbound.'),
  })
  .refine(({ authoritative, resolvers }) => authoritative ?? resolvers, 'configure authoritative or resolvers')
  .refine(
    ({ authoritative, lxd, resolvers }) =>
      lxd ||
      [...groupsOf('', authoritative), ...groupsOf('', resolvers)].every(({ instances }) => instances.length === 0),
    { message: 'required for the discovery of instances', path: ['lxd'] },
  )
  .describe('DNS: responses of each server at its own address, and which server responds at the anycast address.');

export type DnsConfig = z.output<typeof dnsConfig>;
export type AuthoritativeGroup = z.output<typeof authoritative>;
export type ResolverGroup = z.output<typeof resolvers>;
