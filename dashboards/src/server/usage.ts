import { graph } from '../kit/panels.ts';
import { highestSeries, preferring } from '../kit/query.ts';
import { computed, recordedOrComputed } from '../kit/recordings.ts';
import { fanSpeedsOf, needsFans, needsTemperatures, peakTemperaturesOf, temperaturesOf } from '../kit/sensors.ts';
import { lxdOrIncus } from '../kit/shared.ts';
import { limitStyle } from '../kit/styles.ts';
import { asInstancesOnly, hostsWithCpu, totalMemory } from '../overview/servers.ts';
import { host, ofMember, selected } from './selectors.ts';

const hostCpu = computed('member:node_cpu_used:ratio5m', ofMember);
const instancesCpu = recordedOrComputed('member:instances_cpu_used:ratio5m', ofMember);
const hostMemory = computed('member:memory_used:bytes', ofMember);
const instancesMemory = recordedOrComputed('member:instances_memory_used:bytes', ofMember);
const memberMetric = (family: string, matchers = selected): string =>
  `max({__name__=~"(lxd|incus)_cluster_member_${family}", ${matchers}})`;

export const cpu = graph({
  title: 'CPU',
  description:
    'CPU usage of the host, and the sum of its instances. The host needs node_exporter or IncusOS. The difference is used by daemons such as OSDs, and by virtual machines without an agent.',
  queries: {
    '{{scope}}': `label_replace(max(${hostCpu}), "scope", "host", "", "") or label_replace(max(${instancesCpu}), "scope", "sum of instances", "", "")`,
  },
  unit: 'percentunit',
});

export const load = graph({
  title: 'Load',
  description: 'Load average over five minutes. Processes wait if it exceeds the number of CPUs.',
  queries: { load: memberMetric('load_average', `${selected}, window="5m"`), CPUs: memberMetric('cpus') },
  styles: { CPUs: limitStyle },
});

export const memory = graph({
  title: 'Memory',
  description:
    'Used memory of the host without caches, and total memory. The cache of ZFS counts unless node_exporter reports it. “(instances)” marks a host that does not report its usage: the line is the sum of its instances, except virtual machines without an agent.',
  queries: {
    'used {{scope}}': preferring(`max(${hostMemory})`, hostMemory, asInstancesOnly(`max(${instancesMemory})`)),
    total: `max${totalMemory('member', selected)}`,
  },
  styles: { total: limitStyle },
  unit: 'bytes',
});

const rateOf = (family: string, matchers = selected) => lxdOrIncus('rate', family, matchers, '$__rate_interval');
const sumOfInstances = (rates: string): string => `sum(max by (project, name, device) (${rates}))`;
const bothDirections = (prefix: string, matchers = selected): string =>
  `${rateOf(`${prefix}_receive_bytes_total`, matchers)} + ${rateOf(`${prefix}_transmit_bytes_total`, matchers)}`;

export const traffic = graph({
  title: 'Traffic',
  description:
    'Received and sent traffic by role of the link. Without `links` in the configuration, the sum of the instances.',
  queries: {
    '{{role}}': preferring(
      `8 * sum by (role) (max by (device, role) (${bothDirections('link')}))`,
      `{__name__=~"(lxd|incus)_link_mtu_bytes", ${selected}}`,
      `label_replace(8 * ${sumOfInstances(bothDirections('network', `${selected}, device!="lo"`))}, "role", "sum of instances", "", "")`,
    ),
  },
  unit: 'bps',
  lines: true,
});

/** Devices such as LVM volumes, arrays and RBD images would count the same bytes again. node_exporter omits partitions. */
const physicalDisks = 'device=~"(sd|vd|xvd|nvme).+"';

const diskRate = (direction: 'read' | 'written'): string =>
  preferring(
    `sum(max by (device) (rate(node_disk_${direction}_bytes_total{${host}, ${physicalDisks}}[$__rate_interval])))`,
    hostsWithCpu(ofMember),
    asInstancesOnly(sumOfInstances(rateOf(`disk_${direction}_bytes_total`))),
  );

export const disk = graph({
  title: 'Disk I/O',
  description:
    'Bytes per second of the disks of the host, from node_exporter or IncusOS. “(instances)” marks a host without them: the lines are the sum of its instances, whose disks may be in Ceph.',
  queries: { 'read {{scope}}': diskRate('read'), 'written {{scope}}': diskRate('written') },
  unit: 'Bps',
});

export const temperature = graph({
  title: 'Temperature',
  description:
    'The four sensors with the highest peak temperature in the time range. Without a BMC, only CPUs and drives are shown.',
  queries: {
    '{{sensor}}': highestSeries(
      4,
      `max by (sensor) (${temperaturesOf(selected)})`,
      'sensor',
      peakTemperaturesOf(selected),
    ),
  },
  unit: 'celsius',
  fromZero: false,
  lines: true,
  needs: needsTemperatures,
});

export const fans = graph({
  title: 'Fans',
  description:
    'Speed of each fan. A fan at 0 has failed, was removed, or is stopped while the server is cool. Without a BMC, the line of a stopped fan ends.',
  queries: { '{{sensor}}': `max by (sensor) (${fanSpeedsOf(selected)})` },
  unit: 'rotrpm',
  lines: true,
  needs: needsFans,
});

export const power = graph({
  title: 'Power',
  description:
    'Power consumption of the server, and input of each power supply, or its output if the input is unknown.',
  queries: {
    server: `max(bmc_power_consumption_watts{${selected}})`,
    '{{psu}}': `max by (psu, id) (bmc_psu_input_power_watts{${selected}} or bmc_psu_output_power_watts{${selected}})`,
  },
  unit: 'watt',
  needs: 'the source bmc',
});
