import { isIP } from 'node:net';
import { addressesOf, hostOf, listDaemonAddresses } from './addresses.ts';
import { describeExit, Failure, SHORT_MS } from './attempts.ts';
import { listMembers } from './cluster.ts';
import type { Host } from './host.ts';
import type { Run } from './run.ts';

export const SSH = 'ssh -o BatchMode=yes -o ConnectTimeout=10 "$1"';
export const SSH_ERROR = 255;

/** Runs a shell command in which `"$1"` is the member. */
export const runFor = (host: Host, member: string, command: string) =>
  host.run(['sh', '-c', command, 'sh', member], SHORT_MS);

/** The output counts also if the last program fails. The profile of the remote shell can add lines of its own. */
async function readLines(host: Host, member: string, commands: string): Promise<readonly string[]> {
  const exit = await runFor(host, member, `${SSH} '${commands}'`);
  if (exit.status > 128 || exit.stdout.trim() === '')
    throw new Failure(`ssh ${member} '${commands}' has failed: ${describeExit(exit)}`);
  return exit.stdout.split('\n').map((line) => line.trim());
}

/** A name without a domain matches in any domain. */
function isSameName(first: string, second: string): boolean {
  const [a, b] = [`${first.toLowerCase()}.`, `${second.toLowerCase()}.`];
  return !isIP(second) && (a.startsWith(b) || b.startsWith(a));
}

/** @throws unless the host that ssh reaches has the address of the member, or its name and no contradicting addresses */
export async function requireSameHost({ api, host, notes }: Run, member: string): Promise<void> {
  const lines = await readLines(host, member, 'uname -n; ip -o addr');
  const name = lines.findLast((line) => /^[\w.-]+$/.test(line)) ?? '';
  const addresses: readonly string[] = lines.join('\n').match(/(?<=\binet6? )[\da-f.:]+/g) ?? [];
  const members = await listMembers(api);
  const url = members.find(({ server_name }) => server_name === member)?.url ?? '';
  if ((await addressesOf(host, url)).some((address) => addresses.includes(address))) return;
  const other = members.find((candidate) => addresses.includes(hostOf(candidate.url)));
  // Behind NAT, a host lacks the address of its member, but not those at which its daemon listens.
  const listening = await listDaemonAddresses(api, member);
  const isTwin = addresses.length > 0 && listening.length > 0 && !listening.some((one) => addresses.includes(one));
  if (other || isTwin || !(isSameName(name, member) || isSameName(name, hostOf(url)))) {
    const reached = other ? `the member ${other.server_name}` : `another host named "${name}"`;
    const remedy = 'Correct the name in DNS, /etc/hosts or ~/.ssh/config, or use --reboot';
    throw new Failure(`ssh ${member} reaches ${reached}, and not ${member} at ${hostOf(url)}. ${remedy}`);
  }
  notes.add(`ssh ${member} reaches a host with this name, which does not list the address ${hostOf(url)}`);
}

/** Without the flavour, because a host can have several: `6.1.0-18` or `6.12.74+deb13+1`. */
const versionOf = (release: string): string => /^\d+\.\d+([.-]\d+)*(\+deb[\d+.]+)?/.exec(release)?.[0] ?? '';

/** Debian only writes `reboot-required` if unattended-upgrades is installed. */
export async function hasNewerKernel({ host, output }: Run, member: string): Promise<boolean> {
  const lines = await readLines(host, member, 'uname -r; ls /boot');
  const running = lines.map(versionOf).find(Boolean);
  const installed = lines.map((line) => versionOf(line.split(/^vmlinu[xz]-/)[1] ?? '')).filter(Boolean);
  if (running && installed.length > 0)
    return installed.some((version) => version.localeCompare(running, 'en', { numeric: true }) > 0);
  output.warn(`${member}: cannot compare its kernel with those in /boot. See --needs-reboot`);
  return false;
}
