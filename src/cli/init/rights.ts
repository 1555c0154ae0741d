import type { ServerName } from '../../protocols/lxd/api.ts';
import { adviseOnLimit, describeAccess, type Rights } from '../../protocols/lxd/rights.ts';
import { shortFingerprint } from '../../protocols/tls/fingerprint.ts';

const WITHOUT_EVENTS =
  'Incus sends it no events, so rackwatch cannot tell a crash from a requested stop. Set user.rackwatch.may_stop=true on instances that you stop regularly.';

/** @param limitCommand runs `init --read-only` */
export function describeRights(rights: Rights, server: ServerName, limitCommand: string): readonly string[] {
  const { credential, fingerprint, scope, viewsEvents } = rights;
  const subject = fingerprint ? `certificate ${shortFingerprint(rights)}` : credential;
  const advice = adviseOnLimit(rights, limitCommand);
  return [
    `Permissions: the ${subject} ${describeAccess(rights)}${advice ? `: ${advice}` : ''}.`,
    ...(scope === 'projects' ? ['rackwatch cannot see other projects, warnings or links.'] : []),
    ...(scope === 'read-only' && server === 'incus' && !viewsEvents ? [WITHOUT_EVENTS] : []),
  ];
}
