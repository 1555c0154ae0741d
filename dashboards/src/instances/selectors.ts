import { job } from '../kit/shared.ts';

/** Selects instances by project and member, in families that have the label `member`. */
export const selected = `${job}, project=~"$project", member=~"$member"`;

/** For families without the label `member`. */
export const ofProject = `${job}, project=~"$project"`;

/** Restricts a result to the instances of the selected members, by project and name. */
export const ofSelectedMembers = (expr: string): string =>
  `${expr} and on(project, name) max by (project, name) ({__name__=~"(lxd|incus)_instance_info", ${selected}})`;

/** 1 for instances that should run but do not. LXD reports the state error if their member does not answer. */
export const isDown = (selector: string): string =>
  `rackwatch_instance_down{${selector}} or {__name__=~"(lxd|incus)_instance_info", ${selector}} and on(project, name) {__name__=~"(lxd|incus)_instance_state", ${job}, state="error"} == 1`;

/** Ports of running instances that OVN has not brought up. */
export const portsDown = (selector: string): string =>
  `max by (project, name, device) (ovn_port_up{${selector}}) == 0 and on(project, name) max by (project, name) ({__name__=~"(lxd|incus)_instance_state", ${job}, state="running"}) == 1`;

/**
 * Kills for lack of memory in the last hour. While the agent of a virtual machine is silent, it has 0 processes and 0
 * kills, which must not count as a reset.
 */
export function recentKills(selector: string): string {
  const ofServer = (server: string): string => {
    const select = (family: string, operator = '=') =>
      `${server}_${family}{${selector}, type${operator}"virtual-machine"}`;
    const ofAgents = `${select('memory_OOM_kills_total')} unless ${select('procs_total')} == 0`;
    return `increase(${select('memory_OOM_kills_total', '!=')}[1h]) or increase((${ofAgents})[1h:30s])`;
  };
  return `(${ofServer('lxd')} or ${ofServer('incus')})`;
}
