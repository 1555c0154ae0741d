import { bracketIPv6 } from '../../engine/brackets.ts';
import type { OvnConfig } from '../../sources/ovn/config.ts';
import { print } from '../print.ts';
import { printable } from '../printable.ts';
import type { FoundLxd } from './discover-lxd.ts';
import type { Lookups } from './lookups.ts';
import { listMemberHosts } from './member-hosts.ts';
import type { Discovery } from './render.ts';

const DEFAULT_PORT = 6640;

export interface FoundVswitch {
  readonly member: string;
  readonly database: string;
}

/** Empty unless the source reads the Open vSwitch of some member. */
export const listMembersWithoutVswitch = ({ members }: FoundLxd, ovn: OvnConfig | undefined) =>
  ovn?.vswitches.length ? members.filter(({ name }) => !ovn.vswitches.some(({ member }) => member === name)) : [];

/** Looks for the missing databases on the ports of the configured ones. @returns those that can be read */
export async function discoverVswitches(
  { access, lxd }: Pick<Discovery, 'access' | 'lxd'>,
  ovn: OvnConfig | undefined,
  lookups: Lookups,
): Promise<readonly FoundVswitch[]> {
  if (!ovn) return [];
  const ports = new Set(ovn.vswitches.map(({ database }) => Number(/:(\d+)$/.exec(database)?.[1] ?? DEFAULT_PORT)));
  const hostsByMember = listMemberHosts(lxd, access.endpoint);
  const searches = listMembersWithoutVswitch(lxd, ovn).map(async (member) => {
    for (const host of hostsByMember.get(member.name) ?? [])
      for (const port of ports) {
        const scheme = await lookups.findDatabase(host, port);
        if (scheme) return { member: member.name, database: `${scheme}:${bracketIPv6(host)}:${port}` };
      }
    return undefined;
  });
  // After a rename, the file may still have the database under the old name.
  const isNew = ({ database }: FoundVswitch) => !ovn.vswitches.some((known) => known.database === database);
  const vswitches = (await Promise.all(searches)).filter((found) => found !== undefined).filter(isNew);
  if (vswitches.length === 0) return [];
  const { failureOf } = await lookups.readSources({ ovn: { ...ovn, vswitches } });
  for (const { member } of vswitches) {
    const failure = failureOf(member);
    if (failure) print(printable(`  Open vSwitch on ${member} was not added: ${failure.message}`));
  }
  return vswitches.filter(({ member }) => !failureOf(member));
}
