import type { ServerName } from '../../protocols/lxd/api.ts';
import { ROUTING_COMMAND, scriptletCommand } from '../../protocols/lxd/authorization.ts';
import { describeAccess, type Rights } from '../../protocols/lxd/rights.ts';
import { shortFingerprint } from '../../protocols/tls/fingerprint.ts';

const tradeOff = [
  'With the read-only scriptlet, Incus sends no events, so rackwatch cannot tell a crash from a requested stop.',
  'If an instance had been running for an hour or served a port, you get one warning whenever it stops for more than about five minutes,',
  'unless the instance has user.rackwatch.may_stop=true.',
];

/** @param initCommand the command that takes a new token */
export function describeRights(rights: Rights, server: ServerName, initCommand: string): readonly string[] {
  const { credential, fingerprint, readOnlyBy, scope } = rights;
  if (credential === 'unix socket') return ['Permissions: the unix socket gives full access. rackwatch only reads.'];
  const id = shortFingerprint(rights);
  const summary = [
    `Permissions: the ${fingerprint ? `certificate ${id}` : credential} ${describeAccess(rights)}.`,
    ...(scope === 'projects' ? ['rackwatch cannot see other projects, warnings or links.'] : []),
  ];
  if (scope === 'read-only') return [...summary, ...(readOnlyBy === 'scriptlet' ? tradeOff : [])];
  if (!fingerprint) return [...summary, `To make it read-only, see "Rights" in src/sources/${server}/README.md.`];
  if (readOnlyBy === 'scriptlet') return [...summary, ...describeRecipe(rights), ...tradeOff];
  if (readOnlyBy === 'group')
    return [
      ...summary,
      'rackwatch only reads. To replace the certificate with a read-only one:',
      '  lxc auth group create monitoring',
      '  lxc auth group permission add monitoring server viewer',
      `  lxc auth identity create tls/rackwatch-viewer --group monitoring | ${initCommand}`,
      `  ${scope === 'permissions' ? `lxc auth identity delete tls/${fingerprint}` : `lxc config trust remove ${id}`}`,
    ];
  if (scope === 'projects') return summary;
  return [
    ...summary,
    'rackwatch only reads. To limit the certificate to some projects, set restricted and projects:',
    `  ${server === 'incus' ? 'incus' : 'lxc'} config trust edit ${id}`,
  ];
}

function describeRecipe(rights: Rights): readonly string[] {
  const { fingerprint, isRestricted, needsRouting, scope } = rights;
  const needsScriptlet = scope !== 'unrouted';
  const commands = [
    ...(needsScriptlet ? scriptletCommand(fingerprint) : []),
    ...(needsRouting ? [ROUTING_COMMAND] : []),
    // Routing the restricted certificates to the scriptlet instead would give all the others full access.
    ...(needsRouting && isRestricted
      ? [`incus query -X PATCH -d '{"restricted": false}' /1.0/certificates/${fingerprint}`]
      : []),
  ];
  const others = needsRouting ? 'unrestricted certificates' : 'trusted clients, even those restricted to projects,';
  return [
    'rackwatch only reads. To make the certificate read-only, run this and check the result with rackwatch doctor:',
    ...commands.map((line) => `  ${line}`),
    ...(needsScriptlet ? [`This replaces any existing scriptlet, and gives all other ${others} full access.`] : []),
  ];
}
