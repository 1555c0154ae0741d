import { graph } from '../kit/panels.ts';
import { highestSeries } from '../kit/query.ts';
import { quickRate } from '../kit/rate-window.ts';
import * as sensors from '../kit/sensors.ts';
import { limitStyle } from '../kit/styles.ts';
import * as usage from '../kit/usage.ts';
import { cpuOfNodeJob, hostMemory, MEMORY_NOTE, needsLoad, totalMemory } from '../overview/servers.ts';
import { ofMember, selected } from './selectors.ts';

const cpus = `max(rackwatch_member_cpus{${selected}})`;
const cpuTime = (matchers: string): string => `rackwatch_member_cpu_seconds_total{${matchers}}`;
const rateOfInstances = (counter: typeof usage.cpuTime): string => usage.ofAllInstances(quickRate(counter(selected)));

export const cpu = graph({
  title: 'CPU',
  description:
    'CPU usage of the host, and the sum of its instances. The host needs node_exporter or IncusOS. The difference is used by daemons such as OSDs, and by virtual machines without an agent.',
  queries: {
    '{{scope}}': `max by (scope) (${quickRate(cpuTime(selected))}) / on() group_left() ${cpus}`,
    instances: `${rateOfInstances(usage.cpuTime)} / ${cpus} and on() ${cpuTime(`${selected}, scope="host"`)}`,
    host: cpuOfNodeJob(ofMember),
  },
  unit: 'percentunit',
});

export const load = graph({
  title: 'Load',
  description: 'Load average over five minutes. Processes wait if it exceeds the number of CPUs.',
  queries: {
    load: `max({__name__=~"(lxd|incus)_cluster_member_load_average", ${selected}, window="5m"})`,
    CPUs: `${cpus} and on() {__name__=~"(lxd|incus)_cluster_member_load_average", ${selected}}`,
  },
  styles: { CPUs: limitStyle },
  needs: needsLoad,
});

export const memory = graph({
  title: 'Memory',
  description: `Used memory of the host without caches, and total memory. ${MEMORY_NOTE}`,
  queries: {
    used: `max(${hostMemory(selected)})`,
    total: `max(${totalMemory(selected)})`,
    'used (instances)': `${usage.ofAllInstances(usage.memoryUsed(selected))} unless on() ${hostMemory(selected)}`,
  },
  styles: { total: limitStyle },
  unit: 'bytes',
});

export const traffic = graph({
  title: 'Traffic',
  description: 'Traffic of all instances of the server. The row with its links has the traffic of the host.',
  queries: { received: `8 * ${rateOfInstances(usage.received)}`, sent: `8 * ${rateOfInstances(usage.sent)}` },
  unit: 'bps',
});

export const disk = graph({
  title: 'Disk I/O',
  description:
    'Bytes per second of all instances of the server, except containers on ZFS. Their disks may be in Ceph. The row with its file systems has the disks of the host.',
  queries: { read: rateOfInstances(usage.read), written: rateOfInstances(usage.written) },
  unit: 'Bps',
});

export const temperature = graph({
  title: 'Temperature',
  description:
    'The four sensors with the highest peak temperature in the time range. Without a BMC, only CPUs and drives are shown.',
  queries: {
    '{{sensor}}': highestSeries(
      4,
      `max by (sensor) (${sensors.temperaturesOf(selected)})`,
      'sensor',
      sensors.peakTemperaturesOf(selected),
    ),
  },
  unit: 'celsius',
  fromZero: false,
  lines: true,
  needs: sensors.needsTemperatures,
});

export const fans = graph({
  title: 'Fans',
  description:
    'Speed of each fan. A fan at 0 has failed, was removed, or is stopped while the server is cool. Without a BMC, the line of a stopped fan ends.',
  queries: {
    '{{sensor}}': `max by (sensor) (${sensors.fanSpeedsOf(selected)})`,
    '{{sensor}} (%)': `max by (sensor) (${sensors.fanRatiosOf(selected)})`,
  },
  styles: { '{{sensor}} (%)': { unit: 'percentunit' } },
  unit: 'rotrpm',
  lines: true,
  needs: sensors.needsFans,
});

export const power = graph({
  title: 'Power',
  description:
    'Power consumption of the server, and input of each power supply, or its output if the input is unknown.',
  queries: {
    server: sensors.serverPowerOf(selected),
    '{{psu}}': `max by (psu, id) (bmc_psu_input_power_watts{${selected}} or bmc_psu_output_power_watts{${selected}})`,
  },
  unit: 'watt',
  needs: sensors.needsPower,
});
