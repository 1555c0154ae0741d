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
  - name: storage
    rules:
      - record: device_class:rackwatch_ceph_osd_operation_latency_seconds:mean5m
        expr: sum by (cluster, device_class, operation) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_operation_latency_seconds_sum[5m]))) / (sum by (cluster, device_class, operation) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_operation_latency_seconds_count[5m]))) > 0)
      - record: device_class:rackwatch_ceph_osd_bluestore_commit_latency_seconds:mean5m
        expr: sum by (cluster, device_class) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_bluestore_commit_latency_seconds_sum[5m]))) / (sum by (cluster, device_class) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_bluestore_commit_latency_seconds_count[5m]))) > 0)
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
