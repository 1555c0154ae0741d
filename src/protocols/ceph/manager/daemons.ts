import { stripBrackets } from '../../../engine/brackets.ts';
import { indexBy, toBoolean } from './lookup.ts';
import type { Sample, Samples } from './samples.ts';

export type MonDaemon = ReturnType<typeof decodeDaemons>['mons'][number];
export type MdsDaemon = ReturnType<typeof decodeDaemons>['mdss'][number];

/** Monitors, managers and MDS that the active manager reports. */
export function decodeDaemons(samples: Samples) {
  const quorum = indexBy(samples, 'ceph_mon_quorum_status', 'ceph_daemon');
  const managerStates = indexBy(samples, 'ceph_mgr_status', 'ceph_daemon');
  const filesystems = new Map(
    (samples.get('ceph_fs_metadata') ?? []).flatMap(({ labels: { fs_id, name } }) =>
      fs_id !== undefined && name !== undefined ? [[fs_id, name] as const] : [],
    ),
  );
  return {
    mons: metadataOf(samples, 'mon').map(({ daemon, id, host, labels }) => ({
      id,
      host,
      /** IP address without the port. */
      address: publicAddressOf(labels),
      inQuorum: toBoolean(quorum.get(daemon)),
    })),
    mgrs: metadataOf(samples, 'mgr').map(({ daemon, id, host, labels }) => ({
      id,
      host,
      active: toBoolean(managerStates.get(daemon)),
      version: versionOf(labels),
    })),
    mdss: metadataOf(samples, 'mds').map(({ id, host, labels }) => {
      const rank = Number.parseInt(labels['rank'] ?? '', 10);
      return {
        id,
        host,
        /** File system that the MDS serves, also as standby-replay. Undefined for other standbys (`fs_id` -1). */
        filesystem: filesystems.get(labels['fs_id'] ?? ''),
        /** Undefined for a standby. */
        rank: rank >= 0 ? rank : undefined,
      };
    }),
    filesystems: [...filesystems.values()],
    versions: countVersions(samples),
  };
}

/** Such as `17.2.7`. */
const versionOf = (labels: Sample['labels']): string | undefined =>
  /^ceph version (\S+)/.exec(labels['ceph_version'] ?? '')?.[1];

/** The number of daemons by kind and version. */
const countVersions = (samples: Samples) =>
  (['mon', 'mgr', 'osd', 'mds'] as const).flatMap((kind) => {
    const byVersion = Map.groupBy(metadataOf(samples, kind), ({ labels }) => versionOf(labels) ?? 'unknown');
    return [...byVersion].map(([version, { length }]) => ({ kind, version, daemons: length }));
  });

/**
 * Admin sockets of daemons, reported by the ceph-exporter of their host. If a socket does not respond, the daemon is
 * usually hung, and its counters are missing.
 */
export const decodeSockets = (samples: Samples) =>
  (samples.get('ceph_daemon_socket_up') ?? []).map(({ labels, value }) => ({
    /** Such as `osd.3`. */
    daemon: daemonOfSocket(labels['ceph_daemon'] ?? ''),
    host: labels['hostname'] || undefined,
    isSocketUp: value === 1,
  }));

/**
 * Removes the prefix that early releases of ceph-exporter add (`ceph-osd.3`). For clients such as RGW, also removes the
 * process id and the memory address, which change at each start (`client.rgw.foo.2.94739968030880`).
 */
const daemonOfSocket = (socket: string): string =>
  socket.replace(/^ceph-/, '').replace(/^(client\..+?)\.\d+\.\d+$/, '$1');

export const publicAddressOf = (labels: Sample['labels'] | undefined): string | undefined =>
  stripBrackets(labels?.['public_addr'] ?? '') || undefined;

function metadataOf(samples: Samples, kind: 'mon' | 'mgr' | 'osd' | 'mds') {
  return (samples.get(`ceph_${kind}_metadata`) ?? []).flatMap(({ labels }) => {
    const daemon = labels['ceph_daemon'] ?? '';
    if (!daemon.startsWith(`${kind}.`)) return [];
    return { daemon, id: daemon.slice(kind.length + 1), host: labels['hostname'] || undefined, labels };
  });
}
