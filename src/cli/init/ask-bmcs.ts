import { describeError } from '../../engine/errors.ts';
import type { BmcConfig } from '../../sources/bmc/config.ts';
import { print } from '../print.ts';
import { printable } from '../printable.ts';
import { type Search, searchBmcs } from './discover.ts';
import { expandAddressRange, type FoundBmc } from './discover-bmc.ts';
import { Progress } from './progress.ts';
import type { Prompt } from './prompt.ts';
import type { BmcEntry, Discovery } from './render.ts';

const listConfigured = (config: BmcConfig | undefined) => (config ? [...config.targets, ...config.fleet.members] : []);

export function listMembersWithoutBmc({ lxd }: Discovery, config: BmcConfig | undefined): readonly string[] {
  const covered = new Set(listConfigured(config).map(({ member }) => member));
  return lxd.members.map(({ name }) => name).filter((name) => !covered.has(name));
}

/** The BMCs of the servers that have none in the configuration. Most single servers have no BMC, so they need --bmc. */
export async function findNewBmcs(
  discovery: Discovery,
  search: Search,
  prompt: Prompt,
  old?: BmcConfig,
): Promise<readonly BmcEntry[]> {
  const missing = new Set(listMembersWithoutBmc(discovery, old));
  if (missing.size === 0) return [];
  const isAsked = search.bmcAddresses.length === 0 && prompt.isInteractive && discovery.lxd.clustered;
  const addresses = isAsked ? await askForAddresses(prompt) : search.bmcAddresses;
  const found = isAsked ? await searchBmcs({ ...search, bmcAddresses: addresses }, new Progress()) : discovery.bmcs;
  if (addresses.length > 0 && found.length === 0) print('  No BMC responds to IPMI at these addresses.');
  const known = new Set(listConfigured(old).map(({ address }) => address));
  const others = found.filter(({ address }) => !known.has(address));
  return assignBmcs(others, missing, found.length === addresses.length, prompt);
}

/** @param haveAllAnswered otherwise the range was a guess, and the last BMC may be that of another machine */
export async function assignBmcs(
  bmcs: readonly FoundBmc[],
  missing: Set<string>,
  haveAllAnswered: boolean,
  prompt: Prompt,
) {
  const entries: BmcEntry[] = [];
  const unmatched: FoundBmc[] = [];
  for (const bmc of bmcs) {
    if (bmc.member === undefined) unmatched.push(bmc);
    else if (missing.delete(bmc.member)) entries.push({ member: bmc.member, address: bmc.address });
  }
  const isExact = haveAllAnswered && unmatched.length === 1;
  for (const { address } of unmatched) {
    const member = missing.size > 0 ? await askForMember(address, [...missing], isExact, prompt) : undefined;
    if (member !== undefined && missing.delete(member)) entries.push({ member, address });
  }
  return entries;
}

async function askForAddresses(prompt: Prompt): Promise<readonly string[]> {
  for (;;) {
    const answer = await prompt.ask('BMC addresses, such as 192.0.2.11-13', 'none');
    try {
      return /^(none|no?)$/i.test(answer) ? [] : expandAddressRange(answer.replaceAll(/[\s,]+/g, ','));
    } catch (error) {
      print(`  ${describeError(error)}`);
    }
  }
}

async function askForMember(address: string, members: readonly string[], isExact: boolean, prompt: Prompt) {
  const proposal = (isExact && members.length === 1 && members[0]) || 'none';
  const guess = proposal === 'none' ? '' : ` It probably belongs to ${proposal}, the only server without a BMC.`;
  print(printable(`The BMC at ${address} does not match any server's UUID.${guess}`));
  for (;;) {
    const answer = await prompt.ask(printable(`  Which server does it belong to? (${members.join(', ')})`), proposal);
    if (members.includes(answer)) return answer;
    if (/^(none|no?)$/i.test(answer)) return undefined;
    print('  Type one of these names, or none.');
  }
}
