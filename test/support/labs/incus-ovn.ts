import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FindingResponse } from '../../../src/http/responses/verdict.ts';
import { incusLab, type Member, type OvnClusterId } from './incus.ts';
import { run, script, until } from './lab.ts';
import { newerFolder } from './needs.ts';
import { stopPid } from './process.ts';
import type { Rackwatch } from './rackwatch.ts';

const members: readonly Member[] = ['m1', 'm2', 'm3'];

/** A cluster of Incus without instances, which drives OVN and announces its routes to one router. */
export function incusOvnLab(id: OvnClusterId) {
  const cluster = incusLab(id);
  const folder = join(newerFolder, `incus${id}`, 'ovn');
  const start = (...args: string[]) =>
    script('newer/incus', 'ovn-cluster.sh', { args: [id, ...args], timeoutMs: 600_000 });
  /** ovn-northd, or the ovn-controller of a member. */
  const pidOf = (daemon: 'northd' | Member) =>
    Number(readFileSync(join(folder, daemon === 'northd' ? 'central/northd.pid' : `${daemon}/controller.pid`), 'utf8'));
  const socketOf = (daemon: 'northd' | Member, pid: number | '*' = '*') =>
    join(folder, daemon === 'northd' ? `central/ovn-northd.${pid}.ctl` : `${daemon}/ovn-controller.${pid}.ctl`);
  return {
    /** Starts the cluster or its stopped daemons; with `northd` or `controller MEMBER [old]` only that daemon. */
    start,
    stop: cluster.stop,
    /** Runs `incus`. An `@` stands for the prefix of instance names, by which the lab finds its cgroups. */
    incus: (line: string) => cluster.incus('m1', ...line.replaceAll('@', `n${id}-`).split(' ')),
    vsctl: (member: Member, ...args: string[]) => run('ovs-vsctl', [`--db=unix:${folder}/${member}/db.sock`, ...args]),
    nbctl: (...args: string[]) => run('ovn-nbctl', [`--db=unix:${folder}/central/nb.sock`, ...args]),
    vtysh: (...commands: string[]) =>
      run('vtysh', ['--vty_socket', join(folder, 'router'), '-d', 'bgpd', ...commands.flatMap((line) => ['-c', line])]),
    signal: (daemon: 'northd' | Member, signal: NodeJS.Signals) => process.kill(pidOf(daemon), signal),
    /** Stops a daemon as its service does. With `--restart`, ovn-controller keeps its chassis. */
    async exit(daemon: 'northd' | Member, ...options: string[]): Promise<void> {
      const pid = pidOf(daemon);
      await run('ovs-appctl', ['-t', socketOf(daemon, pid), 'exit', ...options]);
      await stopPid(pid, 'SIGCONT');
    },
    /** Configuration below `sources`. */
    sources: ({ controlSockets }: { readonly controlSockets: boolean }) => ({
      incus: { ...cluster.source(), links: [{ device: 'incbr*', role: 'bridge' }], min_age: '0s', timeout: '30s' },
      frr: {
        routers: [{ name: 'router', sockets: join(folder, 'router') }],
        // The router only runs bgpd.
        collectors: { daemons: false, routes: false, vrrp: false, bfd: false, ospf: false, pim: false },
        min_age: '0s',
      },
      ovn: {
        northbound: [`unix:${folder}/central/nb.sock`],
        southbound: [`unix:${folder}/central/sb.sock`],
        min_age: '0s',
        ...(controlSockets && { unixctl: { northd: socketOf('northd') } }),
        vswitches: members.map((member) => ({
          member,
          database: `unix:${folder}/${member}/db.sock`,
          ...(controlSockets && { controller: socketOf(member) }),
        })),
      },
    }),
  };
}

/** Findings that affect the state of the cluster, after a new scrape. */
export async function readFaults(rackwatch: Rackwatch): Promise<readonly FindingResponse[]> {
  await rackwatch.scrape({ timeoutSeconds: 40 });
  const { parts } = await rackwatch.verdict();
  return parts.flatMap(({ findings }) => findings).filter(({ state }) => state !== 'info');
}

/**
 * Scrapes until a fault has this key, `CHECK THING`, or until there is no fault.
 * @param problem part of its text, for checks that report several problems with one key
 */
export function waitForFault(
  rackwatch: Rackwatch,
  key: string | undefined,
  problem = '',
): Promise<readonly FindingResponse[]> {
  const read = async () => {
    const faults = await readFaults(rackwatch);
    const isFound = faults.some(
      (fault) => fault.key === key && fault.state !== 'unknown' && fault.text.includes(problem),
    );
    if (key === undefined ? faults.length === 0 : isFound) return faults;
    throw new Error(`the faults are: ${faults.map((fault) => `${fault.key}: ${fault.text}`).join('; ')}`);
  };
  return until(read, { what: key ?? 'all is well', timeoutMs: 180_000, everyMs: 1000 });
}
