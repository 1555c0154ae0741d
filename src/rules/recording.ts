import { recorded } from '../checks/framework/recordings.ts';
import { cluster, promql } from '../checks/framework/template.ts';
import type { RecordingFile } from './files.ts';

/** A virtual machine has 0 processes while its agent does not answer. */
const withoutAgent = '{__name__=~"(lxd|incus)_procs_total", type="virtual-machine"} == 0';

const idleMembers = promql`0 * max by (${cluster}, member) (rackwatch_member_reachable) unless on (${cluster}, member) ${withoutAgent}`;

/**
 * The groups for the dashboards, by rule file. Replicas expose the same series except for `instance`, and the maximum
 * selects one of them. The rules query the metrics of LXD and Incus separately, because rate() removes the metric name:
 * after a migration, one selector for both would return duplicate series.
 */
export const dashboardRecordings: Readonly<Record<string, RecordingFile['groups']>> = {
  lxd: [
    {
      name: 'traffic',
      recordings: [
        recorded(
          'role:link_receive_bytes:rate5m',
          promql`sum by (${cluster}, role) (max without (instance, replica, job) (rate(lxd_link_receive_bytes_total[5m]) or rate(incus_link_receive_bytes_total[5m])))`,
        ),
        recorded(
          'role:link_transmit_bytes:rate5m',
          promql`sum by (${cluster}, role) (max without (instance, replica, job) (rate(lxd_link_transmit_bytes_total[5m]) or rate(incus_link_transmit_bytes_total[5m])))`,
        ),
        recorded(
          'project:network_receive_bytes:rate5m',
          promql`sum by (${cluster}, project) (max without (instance, replica, job) (rate(rackwatch_instance_network_receive_bytes_total[5m])))`,
        ),
        recorded(
          'project:network_transmit_bytes:rate5m',
          promql`sum by (${cluster}, project) (max without (instance, replica, job) (rate(rackwatch_instance_network_transmit_bytes_total[5m])))`,
        ),
      ],
    },
    {
      name: 'cpu',
      recordings: [
        recorded(
          'member:node_cpu_used:ratio5m',
          promql`
            sum by (${cluster}, member) (max without (instance, replica, job) (rate(node_cpu_seconds_total{member!="", mode!~"idle|iowait"}[5m])))
            / sum by (${cluster}, member) (max without (instance, replica, job) (rate(node_cpu_seconds_total{member!=""}[5m])))
            and on (${cluster}, member) node_cpu_seconds_total{cpu="0", mode="idle"}
          `,
          [
            'From node_exporter or IncusOS. A ratio of two rates is also correct while the series are younger than',
            'the window. The last term ends the series as soon as the host stops to report.',
          ],
        ),
        recorded(
          'member_project_name:cpu_seconds:rate5m',
          promql`
            max by (${cluster}, member, project, name) (rate(rackwatch_instance_cpu_seconds_total[5m]))
            unless on (${cluster}, member, project, name) ${withoutAgent}
          `,
          ['In cores. Absent for virtual machines without an agent.'],
        ),
        recorded(
          'member:instances_cpu_used:ratio5m',
          promql`
            (sum by (${cluster}, member) (member_project_name:cpu_seconds:rate5m) or ${idleMembers})
            / max by (${cluster}, member) (rackwatch_member_cpus)
            and on (${cluster}, member) rackwatch_member_reachable == 1
          `,
          ['Lacks virtual machines without an agent. A member without running instances has the value 0.'],
        ),
      ],
    },
    {
      name: 'memory',
      recordings: [
        recorded(
          'member:memory_used:bytes',
          promql`
            max by (${cluster}, member) (rackwatch_member_memory_used_bytes)
            or max by (${cluster}, member) (rackwatch_member_memory_used_upper_bound_bytes)
            or max by (${cluster}, member) (node_memory_MemTotal_bytes{member!=""} - node_memory_MemAvailable_bytes
            - (clamp_min(node_zfs_arc_size - node_zfs_arc_c_min, 0) or 0 * node_memory_MemTotal_bytes))
          `,
          [
            "The value of rackwatch's pages. With ZFS and without node_exporter, that is the upper bound of the server.",
            'The last term is for hosts of which only Prometheus has a value.',
          ],
        ),
        recorded(
          'member:instances_memory_used:bytes',
          promql`
            (sum by (${cluster}, member) (max without (instance, replica, job) (rackwatch_instance_memory_used_bytes))
            or ${idleMembers})
            and on (${cluster}, member) rackwatch_member_reachable == 1
          `,
          ['Lacks virtual machines without an agent. A member without running instances has the value 0.'],
        ),
      ],
    },
  ],
  ceph: [
    {
      name: 'storage',
      recordings: [
        recorded(
          'device_class:rackwatch_ceph_osd_operation_latency_seconds:mean5m',
          promql`
            sum by (${cluster}, device_class, operation) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_operation_latency_seconds_sum[5m])))
            / (sum by (${cluster}, device_class, operation) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_operation_latency_seconds_count[5m]))) > 0)
          `,
          [
            "The average of all operations of a class. With the average of the OSDs' averages, idle OSDs would",
            'count as much as busy ones.',
          ],
        ),
        recorded(
          'device_class:rackwatch_ceph_osd_bluestore_commit_latency_seconds:mean5m',
          promql`
            sum by (${cluster}, device_class) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_bluestore_commit_latency_seconds_sum[5m])))
            / (sum by (${cluster}, device_class) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_bluestore_commit_latency_seconds_count[5m]))) > 0)
          `,
        ),
      ],
    },
  ],
  switch: [
    {
      name: 'switch-traffic',
      recordings: [
        recorded(
          'role:switch_receive_bytes:rate8m',
          promql`sum by (${cluster}, role) (max by (${cluster}, switch, ifName) (rate(ifHCInOctets[8m15s])) * on (${cluster}, switch, ifName) group_left (role) max by (${cluster}, switch, ifName, role) (switch_port_info))`,
          [
            'rackwatch reads a switch every one to two minutes, and the window must contain three reads. At a',
            'scrape interval of 15 s, its samples span exactly eight reads.',
          ],
        ),
        recorded(
          'role:switch_transmit_bytes:rate8m',
          promql`sum by (${cluster}, role) (max by (${cluster}, switch, ifName) (rate(ifHCOutOctets[8m15s])) * on (${cluster}, switch, ifName) group_left (role) max by (${cluster}, switch, ifName, role) (switch_port_info))`,
        ),
      ],
    },
  ],
};
