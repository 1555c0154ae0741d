import { disksUsed } from '../../../src/checks/instances/disk-queries.ts';
import { busyCores, usedMemory } from '../../../src/checks/instances/usage-queries.ts';
import { job, lxdOrIncus } from '../kit/shared.ts';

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

/** CPU usage of an instance in cores, without the idle time of virtual machines. */
export const cpuUsed = (selector: string, window: string, labels = 'project, name'): string =>
  `sum by (${labels}) (max by (project, name, cpu, mode, member) ${busyCores(window, selector)})`;

/** Incus reports 0 effective CPUs for a virtual machine. The selector must not have `member`. */
export const cpuLimit = (selector: string): string =>
  `(max by (project, name) ({__name__=~"(lxd|incus)_cpu_effective_total", ${selector}}) > 0 or max by (project, name) ({__name__=~"(lxd|incus)_instance_cpu_limit", ${selector}}))`;

/** Share of an instance's memory in use, without caches. */
export const memoryUsed = (selector: string): string =>
  `max by (project, name) (${usedMemory(selector)}) / max by (project, name) ({__name__=~"(lxd|incus)_memory_MemTotal_bytes", ${selector}} > 0)`;

/** Usage of an instance's fullest disk. The selector must not have `member`, which disk devices lack. */
export const diskUsed = (selector: string): string => `max by (project, name) (${disksUsed(selector)})`;

/** Traffic of an instance in both directions, in bits per second. */
export function traffic(selector: string, window: string): string {
  const rateOf = (metric: string) => lxdOrIncus('rate', metric, `${selector}, device!="lo"`, window);
  const bytesPerSecond = `${rateOf('network_receive_bytes_total')} + ${rateOf('network_transmit_bytes_total')}`;
  return `8 * sum by (project, name) (max by (project, name, device, member) (${bytesPerSecond}))`;
}
