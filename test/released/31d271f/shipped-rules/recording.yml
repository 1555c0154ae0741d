# Generated from src/checks and src/rules by `npm run rules`.
#
# Recording rules that both panels and alerts use, or that join many series. Replicas of rackwatch expose the
# same series except for `instance`, and the maximum selects one of them. The rules query the metrics of LXD and
# Incus separately, because rate() removes the metric name: after a migration, one selector for both would
# return duplicate series.
groups:
  - name: traffic
    rules:
      - record: role:link_receive_bytes:rate5m
        expr: sum by (cluster, role) (max without (instance, replica, job) (rate(lxd_link_receive_bytes_total[5m]) or rate(incus_link_receive_bytes_total[5m])))
      - record: role:link_transmit_bytes:rate5m
        expr: sum by (cluster, role) (max without (instance, replica, job) (rate(lxd_link_transmit_bytes_total[5m]) or rate(incus_link_transmit_bytes_total[5m])))
      - record: project:network_receive_bytes:rate5m
        expr: sum by (cluster, project) (max without (instance, replica, job) (rate(lxd_network_receive_bytes_total{device!="lo"}[5m]) or rate(incus_network_receive_bytes_total{device!="lo"}[5m])))
      - record: project:network_transmit_bytes:rate5m
        expr: sum by (cluster, project) (max without (instance, replica, job) (rate(lxd_network_transmit_bytes_total{device!="lo"}[5m]) or rate(incus_network_transmit_bytes_total{device!="lo"}[5m])))
      # rackwatch reads a switch every one to two minutes, and the window must contain three reads. At a
      # scrape interval of 15 s, its samples span exactly eight reads.
      - record: role:switch_receive_bytes:rate8m
        expr: sum by (cluster, role) (max by (cluster, switch, ifName) (rate(ifHCInOctets[8m15s])) * on (cluster, switch, ifName) group_left (role) max by (cluster, switch, ifName, role) (switch_port_info))
      - record: role:switch_transmit_bytes:rate8m
        expr: sum by (cluster, role) (max by (cluster, switch, ifName) (rate(ifHCOutOctets[8m15s])) * on (cluster, switch, ifName) group_left (role) max by (cluster, switch, ifName, role) (switch_port_info))
  - name: cpu
    rules:
      # From node_exporter or IncusOS. A ratio of two rates is also correct while the series are younger than
      # the window. The last term ends the series as soon as the host stops to report.
      - record: member:node_cpu_used:ratio5m
        expr: >-
          sum by (cluster, member) (max without (instance, replica, job) (rate(node_cpu_seconds_total{member!="", mode!~"idle|iowait"}[5m])))
          / sum by (cluster, member) (max without (instance, replica, job) (rate(node_cpu_seconds_total{member!=""}[5m])))
          and on (cluster, member) node_cpu_seconds_total{cpu="0", mode="idle"}
      # In cores. Absent for virtual machines without an agent.
      - record: member_project_name:cpu_seconds:rate5m
        expr: sum by (cluster, member, project, name) (max without (instance, replica, job) (rate(lxd_cpu_seconds_total{mode!~"idle|iowait|steal"}[5m]) unless ignoring (cpu, mode) min_over_time(lxd_procs_total{type="virtual-machine"}[5m]) == 0 or rate(incus_cpu_seconds_total{mode!~"idle|iowait|steal"}[5m]) unless ignoring (cpu, mode) min_over_time(incus_procs_total{type="virtual-machine"}[5m]) == 0))
      # Lacks virtual machines without an agent. A member without running instances has the value 0.
      - record: member:instances_cpu_used:ratio5m
        expr: >-
          (sum by (cluster, member) (member_project_name:cpu_seconds:rate5m) or 0 * max by (cluster, member) (rackwatch_member_reachable) unless on (cluster, member) {__name__=~"(lxd|incus)_procs_total", type="virtual-machine"} == 0)
          / max by (cluster, member) ({__name__=~"(lxd|incus)_cluster_member_cpus"})
          and on (cluster, member) rackwatch_member_reachable == 1
  - name: memory
    rules:
      # Some releases of Incus do not report the used memory of a host.
      - record: member:memory_used:bytes
        expr: >-
          max by (cluster, member) ({__name__=~"(lxd|incus)_cluster_member_memory_used_bytes"})
          or max by (cluster, member) (node_memory_MemTotal_bytes{member!=""} - node_memory_MemAvailable_bytes)
      # Lacks virtual machines without an agent. A member without running instances has the value 0.
      - record: member:instances_memory_used:bytes
        expr: >-
          (sum by (cluster, member) (max without (instance, replica, job) ({__name__=~"(lxd|incus)_memory_MemTotal_bytes"} - {__name__=~"(lxd|incus)_memory_MemAvailable_bytes"} unless {__name__=~"(lxd|incus)_procs_total", type="virtual-machine"} == 0))
          or 0 * max by (cluster, member) (rackwatch_member_reachable) unless on (cluster, member) {__name__=~"(lxd|incus)_procs_total", type="virtual-machine"} == 0)
          and on (cluster, member) rackwatch_member_reachable == 1
  - name: storage
    rules:
      # The average of all operations of a class. With the average of the OSDs' averages, idle OSDs would
      # count as much as busy ones.
      - record: device_class:rackwatch_ceph_osd_operation_latency_seconds:mean5m
        expr: >-
          sum by (cluster, device_class, operation) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_operation_latency_seconds_sum[5m])))
          / (sum by (cluster, device_class, operation) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_operation_latency_seconds_count[5m]))) > 0)
      - record: device_class:rackwatch_ceph_osd_bluestore_commit_latency_seconds:mean5m
        expr: >-
          sum by (cluster, device_class) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_bluestore_commit_latency_seconds_sum[5m])))
          / (sum by (cluster, device_class) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_bluestore_commit_latency_seconds_count[5m]))) > 0)
  # Names of release 0.1.0, for existing dashboards and rules.
  - name: old-names
    rules:
      - record: role:lxd_link_receive_bytes:rate5m
        expr: role:link_receive_bytes:rate5m
      - record: role:lxd_link_transmit_bytes:rate5m
        expr: role:link_transmit_bytes:rate5m
      - record: project:lxd_network_receive_bytes:rate5m
        expr: project:network_receive_bytes:rate5m
      - record: project:lxd_network_transmit_bytes:rate5m
        expr: project:network_transmit_bytes:rate5m
      - record: member_device:lxd_link_utilization:ratio5m
        expr: member_device:link_utilization:ratio5m
