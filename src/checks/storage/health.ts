import { cephFacts } from '../../sources/ceph/facts.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { cluster, delay, template } from '../framework/template.ts';
import { duringAnOutage, ifFresh } from './freshness.ts';
import { findHealthFaults } from './health-checks.ts';

const cephHealthError = defineFault({
  name: 'CephHealthError',
  action: 'Look up NAME with ceph health detail',
  metrics: ['rackwatch_ceph_health_check_active', 'rackwatch_ceph_health_state'],
  check: {
    part: 'storage',
    needs: { source: cephFacts, collectors: ['health'], subject: 'the health of Ceph' },
    lacksInput: duringAnOutage,
    find: ifFresh(findHealthFaults('CephHealthError')),
  },
  alert: {
    file: 'ceph',
    component: 'ceph',
    severity: 'critical',
    for: ['5m', 'health checks appear and disappear while daemons start'],
    thingLabels: ['check'],
    summary: 'Ceph reports the error {{ $labels.check }}',
    description: template`
      Ceph has reported the error {{ $labels.check }} for ${delay}. ceph health detail names the daemons, pools or
      placement groups.
    `,
    dashboard: ['rackwatch-storage', 'Health checks'],
  },
});

const cephHealthWarning = defineFault({
  name: 'CephHealthWarning',
  action: 'Look up NAME with ceph health detail',
  metrics: ['rackwatch_ceph_health_check_active', 'rackwatch_ceph_health_state'],
  check: {
    part: 'storage',
    lacksInput: duringAnOutage,
    find: ifFresh(findHealthFaults('CephHealthWarning')),
  },
  alert: {
    file: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['15m', 'many checks end by themselves, such as a late scrub, and a daemon restarts in less time'],
    thingLabels: ['check'],
    otherLabels: ['maintenance'],
    summary: template`
      Ceph:
      {{- if eq $labels.check "MON_DOWN" }} a monitor is not in the quorum
      {{- else if eq $labels.check "MON_NETSPLIT" }} monitors cannot reach each other
      {{- else if eq $labels.check "MON_CLOCK_SKEW" }} the monitors' clocks differ
      {{- else if eq $labels.check "MON_DISK_LOW" }} a monitor's disk is getting full
      {{- else if eq $labels.check "MON_DISK_CRIT" }} a monitor's disk is full, and the monitor will stop soon
      {{- else if eq $labels.check "MON_DISK_BIG" }} a monitor's database is very large
      {{- else if eq $labels.check "MGR_DOWN" }} no manager is active
      {{- else if eq $labels.check "MGR_MODULE_ERROR" }} a module of the manager has failed
      {{- else if eq $labels.check "MGR_MODULE_DEPENDENCY" }} a module of the manager lacks a package
      {{- else if eq $labels.check "OSD_DOWN" }} an OSD is down
      {{- else if match "^OSD_[A-Z_]+_DOWN$" $labels.check }} all OSDs of a host, rack or class are down
      {{- else if eq $labels.check "OSD_FLAGS" }} OSDs have flags such as noout
      {{- else if eq $labels.check "OSDMAP_FLAGS" }} flags such as noout are set
      {{- else if eq $labels.check "OSD_NEARFULL" }} an OSD is nearly full
      {{- else if eq $labels.check "OSD_BACKFILLFULL" }} an OSD is too full to receive data of others
      {{- else if eq $labels.check "OSD_TOO_MANY_REPAIRS" }} an OSD repairs many reads, so its disk is failing
      {{- else if eq $labels.check "OSD_UNREACHABLE" }} an OSD has an address outside of the public network
      {{- else if match "^OSD_SLOW_PING_TIME_(BACK|FRONT)$" $labels.check }} the network between OSDs is slow
      {{- else if eq $labels.check "BLUESTORE_SPURIOUS_READ_ERRORS" }} a disk sometimes returns wrong data
      {{- else if match "^(BLUESTORE_SLOW_OP|(BLOCK|DB|WAL)_DEVICE_STALLED_READ)_ALERT$" $labels.check }} an OSD's disk is slow
      {{- else if eq $labels.check "BLUESTORE_DISK_SIZE_MISMATCH" }} the size of an OSD's disk differs from the recorded one
      {{- else if eq $labels.check "BLUEFS_SPILLOVER" }} an OSD's database does not fit on its fast disk any more
      {{- else if match "^DEVICE_HEALTH.*$" $labels.check }} a disk is expected to fail soon
      {{- else if eq $labels.check "POOL_NEAR_FULL" }} a pool is close to its quota
      {{- else if eq $labels.check "POOL_NEARFULL" }} a pool is on OSDs that are nearly full
      {{- else if eq $labels.check "POOL_BACKFILLFULL" }} a pool is on OSDs that are too full to receive data of others
      {{- else if eq $labels.check "POOL_NO_REDUNDANCY" }} a pool has only one copy
      {{- else if eq $labels.check "POOL_APP_NOT_ENABLED" }} a pool has no application
      {{- else if eq $labels.check "PG_AVAILABILITY" }} placement groups are not available
      {{- else if eq $labels.check "PG_DEGRADED" }} data has fewer copies than configured
      {{- else if match "^PG_(BACKFILL|RECOVERY)_FULL$" $labels.check }} missing copies cannot be restored, because OSDs are too full
      {{- else if match "^PG_NOT_(DEEP_)?SCRUBBED$" $labels.check }} placement groups have not been scrubbed in time
      {{- else if eq $labels.check "PG_SLOW_SNAP_TRIMMING" }} deleted snapshots still use space
      {{- else if eq $labels.check "LARGE_OMAP_OBJECTS" }} an object has very many keys
      {{- else if eq $labels.check "OBJECT_MISPLACED" }} data is on the wrong OSDs
      {{- else if eq $labels.check "OBJECT_UNFOUND" }} objects cannot be found
      {{- else if eq $labels.check "SLOW_OPS" }} operations take longer than half a minute
      {{- else if eq $labels.check "TOO_FEW_OSDS" }} there are fewer OSDs than copies
      {{- else if match "^TOO_(FEW|MANY)_PGS$" $labels.check }} a pool has too few or too many placement groups
      {{- else if eq $labels.check "FS_DEGRADED" }} a file system lacks an MDS
      {{- else if eq $labels.check "FS_WITH_FAILED_MDS" }} an MDS of a file system has failed
      {{- else if eq $labels.check "MDS_INSUFFICIENT_STANDBY" }} there is no standby MDS
      {{- else if eq $labels.check "MDS_UP_LESS_THAN_MAX" }} a file system has fewer MDS than configured
      {{- else if match "^MDS_CLIENTS?_.*$" $labels.check }} a client of a file system does not respond correctly
      {{- else if match "^MDS_(SLOW_REQUEST|SLOW_METADATA_IO|TRIM)$" $labels.check }} a file system is slow
      {{- else if eq $labels.check "MDS_CACHE_OVERSIZED" }} an MDS uses more memory than its limit
      {{- else if eq $labels.check "RECENT_CRASH" }} a daemon has crashed
      {{- else if eq $labels.check "RECENT_MGR_MODULE_CRASH" }} a module of the manager has crashed
      {{- else if eq $labels.check "DAEMON_OLD_VERSION" }} daemons of an old version still run
      {{- else if match "^AUTH_INSECURE_GLOBAL_ID_RECLAIM.*$" $labels.check }} old clients can log in insecurely
      {{- else if eq $labels.check "AUTH_INSECURE_CLIENT_KEY_TYPE" }} clients still have old keys
      {{- else if eq $labels.check "AUTH_INSECURE_SERVICE_KEY_TYPE" }} daemons still have old keys
      {{- else if eq $labels.check "AUTH_EMERGENCY_CIPHERS_SET" }} emergency settings let the monitors accept old keys
      {{- else if match "^AUTH_INSECURE_.*$" $labels.check }} the monitors still accept old keys
      {{- else if eq $labels.check "HOST_IN_MAINTENANCE" }} cephadm has a host in maintenance
      {{- else if match "^CEPHADM_.*$" $labels.check }} cephadm cannot do its work on a host
      {{- else if match "^UPGRADE_.*$" $labels.check }} an upgrade has stopped
      {{- else if eq $labels.check "NVMEOF_GATEWAY_DOWN" }} an NVMe-oF gateway is down
      {{- else if match "^(DEGRADED|RECOVERING)_STRETCH_MODE$" $labels.check }} one of two sites is offline
      {{- else if eq $labels.check "HEALTH_WARN" }} the release does not report the name of the health check
      {{- else }} the check {{ $labels.check }} is raised{{ end }}
    `,
    description: template`
      Ceph has reported the health check {{ $labels.check }} for ${delay}. ceph health detail names the daemons, pools
      or placement groups, and the runbook has the steps for each check.
    `,
    dashboard: ['rackwatch-storage', 'Health checks'],
  },
});

const cephWritesRefused = defineFault({
  name: 'CephWritesRefused',
  action: 'Find out with ceph health detail what is full or read-only',
  explains: 'CephHealthError',
  metrics: ['rackwatch_ceph_health_check_active'],
  check: {
    part: 'storage',
    lacksInput: duringAnOutage,
    find: ifFresh(findHealthFaults('CephWritesRefused')),
  },
  alert: {
    file: 'ceph',
    component: 'ceph',
    severity: 'critical',
    for: ['1m', 'none of these faults ends by itself'],
    thingLabels: ['check'],
    summary: template`
      Ceph refuses writes:
      {{ if eq $labels.check "OSD_FULL" }}an OSD is full
      {{- else if eq $labels.check "MDS_READ_ONLY" }}a file system is read-only
      {{- else if printf "rackwatch_alert{alert='CephPoolNearQuota', ${cluster}=%q}" $labels.${cluster} | query }}a
      pool has reached its quota
      {{- else }}a pool is full{{ end }}
    `,
    description: template`
      {{ $labels.check }} has been reported for ${delay}. Clients that write there hang or get an error. ceph health
      detail names the pool, the OSD or the MDS, and ceph df detail shows quotas and free space.
    `,
    dashboard: ['rackwatch-storage', 'Health checks'],
  },
});

export const healthFaults: readonly FaultDefinition[] = [cephHealthError, cephHealthWarning, cephWritesRefused];
