import { textIn } from '../../../protocols/json.ts';
import { type NativeFamily, nativeFamily } from './native-family.ts';
import type { MonitorData } from './reader.ts';

const statusCodes = { ok: 0, warn: 1, error: 2 } as const;
const severities = { warn: 'HEALTH_WARN', error: 'HEALTH_ERR' } as const;

/** Builds the metric families for health, quorum, monitors, managers and metadata servers from the monitors' data. */
export function* nativeDaemons({ answers }: MonitorData): Generator<NativeFamily> {
  const { health, quorum, monMetadata } = answers;
  if (health?.status) {
    yield nativeFamily('ceph_health_status', 'untyped', 'Cluster health status', [[{}, statusCodes[health.status]]]);
    const checks = health.checks.map(({ name, level }) => [{ name, severity: severities[level] }, 1] as const);
    yield nativeFamily('ceph_health_detail', 'gauge', 'healthcheck status by type (0=inactive, 1=active)', checks);
  }
  if (quorum) {
    const quorumSamples = quorum.mons.map(
      ({ name }) => [{ ceph_daemon: `mon.${name}` }, quorum.members.includes(name) ? 1 : 0] as const,
    );
    yield nativeFamily('ceph_mon_quorum_status', 'gauge', 'Monitors in quorum', quorumSamples);
    const metadata = quorum.mons.map(({ name, address = '' }, rank) => {
      const { host = '', version = '' } = monMetadata?.get(name) ?? {};
      const labels = { ceph_daemon: `mon.${name}`, hostname: host, public_addr: address, rank: String(rank) };
      return [{ ...labels, ceph_version: version }, 1] as const;
    });
    yield nativeFamily('ceph_mon_metadata', 'untyped', 'MON Metadata', metadata);
  }
  yield* managerFamilies(answers);
  yield* mdsFamilies(answers);
}

function* managerFamilies({ managers: state, mgrMetadata }: MonitorData['answers']): Generator<NativeFamily> {
  if (!state || !mgrMetadata) return;
  const daemons = [...mgrMetadata.values()];
  const metadata = daemons.map(
    ({ id, host = '', version = '' }) =>
      [{ ceph_daemon: `mgr.${id}`, hostname: host, ceph_version: version }, 1] as const,
  );
  yield nativeFamily('ceph_mgr_metadata', 'gauge', 'MGR metadata', metadata);
  const statusSamples = daemons.map(
    ({ id }) => [{ ceph_daemon: `mgr.${id}` }, state.isAvailable && id === state.active ? 1 : 0] as const,
  );
  yield nativeFamily('ceph_mgr_status', 'gauge', 'MGR status (0=standby, 1=active)', statusSamples);
}

function* mdsFamilies({ filesystems: fsMap, mdsMetadata }: MonitorData['answers']): Generator<NativeFamily> {
  if (!fsMap) return;
  const { fileSystems, mdss } = fsMap;
  const fsMetadata = fileSystems.map(({ id, name, dataPools, metadataPool }) => {
    const pools = { data_pools: dataPools.join(','), metadata_pool: String(metadataPool ?? '') };
    return [{ ...pools, fs_id: String(id), name }, 1] as const;
  });
  yield nativeFamily('ceph_fs_metadata', 'untyped', 'FS Metadata', fsMetadata);
  const metadata = mdss.map(({ name, fileSystem, rank }) => {
    const { host = '', version = '', labels = {} } = mdsMetadata?.get(name) ?? {};
    const id = fileSystems.find((candidate) => candidate.name === fileSystem)?.id ?? -1;
    const identity = { ceph_daemon: `mds.${name}`, fs_id: String(id), hostname: host };
    const address = textIn(labels, 'addr') ?? '';
    return [{ ...identity, public_addr: address, rank: String(rank ?? -1), ceph_version: version }, 1] as const;
  });
  yield nativeFamily('ceph_mds_metadata', 'untyped', 'MDS Metadata', metadata);
}

/** The host of a daemon such as `mon.a`, if the monitors were read and know it. */
export function reportedHost(monitorData: MonitorData | undefined, daemon: string): string | undefined {
  const kind = (['mon', 'mgr', 'mds', 'osd'] as const).find((one) => daemon.startsWith(`${one}.`));
  return kind && monitorData?.answers[`${kind}Metadata`]?.get(daemon.slice(kind.length + 1))?.host;
}
