import { usedDiskBytes } from '../lxd/storage.ts';
import { type DemoOsd, members, osds } from '../rack.ts';
import type { RackState } from '../state.ts';
import { fractionOf, totalOver } from '../wave.ts';

/** Every object has three copies on three members. */
export const COPIES = 3;

/** Load that an OSD reports. Counters start at the last boot of its member. */
export interface OsdLoad {
  readonly usedBytes: number;
  readonly pgs: number;
  readonly reads: number;
  readonly writes: number;
  readonly readBytes: number;
  readonly writtenBytes: number;
  /** Cumulative time spent on reads, writes and commits, respectively. */
  readonly readSeconds: number;
  readonly writeSeconds: number;
  readonly commitSeconds: number;
  readonly commitLatencyMs: number;
}

/** Mean duration of a read, a write and a commit in seconds. */
const latencies = {
  hdd: { read: 0.0085, write: 0.021, commit: 0.011 },
  ssd: { read: 0.00035, write: 0.0012, commit: 0.0006 },
} as const;

const BYTES_PER_READ = 24_000;
const BYTES_PER_WRITE = 14_000;

export function osdLoadsOf(osds: readonly DemoOsd[], state: RackState): readonly OsdLoad[] {
  const usedBytes = { hdd: classUsedBytes('hdd', state), ssd: classUsedBytes('ssd', state) };
  return osds.map((osd) => osdLoadOf(osd, state, usedBytes[osd.deviceClass]));
}

function osdLoadOf(osd: DemoOsd, state: RackState, usedBytesOfClass: number): OsdLoad {
  const name = `osd.${osd.id}`;
  const countUntil = Math.min(state.clock.now(), ...state.faults.pauseFlags.values());
  const bootedAt = state.bootedAt(osd.member);
  const countOps = (kind: 'read' | 'write', perSecond: number) => {
    const mean = perSecond * (osd.deviceClass === 'ssd' ? 3 : 1);
    return Math.floor(totalOver({ mean, phase: fractionOf(`${name}/${kind}`) }, bootedAt, countUntil));
  };
  const reads = countOps('read', 18);
  const writes = countOps('write', 31);
  // Disks differ slightly in speed.
  const latencyFactor = 0.85 + 0.3 * fractionOf(`${name}/latency`);
  const { commit, read, write } = latencies[osd.deviceClass];
  const usedRatio = state.faults.osdUsedRatios.get(osd.id);
  return {
    usedBytes: Math.floor(usedRatio === undefined ? usedBytesOfClass * shareOf(osd) : usedRatio * osd.sizeBytes),
    pgs: Math.round((osd.deviceClass === 'ssd' ? 80 : 96) * (0.94 + 0.12 * fractionOf(`${name}/pgs`))),
    reads,
    writes,
    readBytes: reads * BYTES_PER_READ,
    writtenBytes: writes * BYTES_PER_WRITE,
    readSeconds: reads * read * latencyFactor,
    writeSeconds: writes * write * latencyFactor,
    commitSeconds: writes * commit * latencyFactor,
    commitLatencyMs: Math.round(commit * latencyFactor * 1000 * (state.faults.slowOsds.get(osd.id) ?? 1)),
  };
}

/** Used space on all OSDs of a device class, including all copies. The CephFS data is stored on the class hdd. */
export const classUsedBytes = (deviceClass: DemoOsd['deviceClass'], state: RackState): number =>
  COPIES * (usedDiskBytes(deviceClass, state) + (deviceClass === 'hdd' ? CEPHFS_BYTES : 0));

export const CEPHFS_BYTES = 1.66e12;

/** The OSD's share of the data in its device class. Members have equal shares, but their OSDs differ slightly. */
const shareOf = (osd: DemoOsd): number =>
  weightOf(osd) / (totalWeights.get(groupKeyOf(osd)) as number) / members.length;

const weightOf = ({ id }: DemoOsd): number => 0.95 + 0.1 * fractionOf(`osd.${id}/share`);
const groupKeyOf = ({ deviceClass, member }: DemoOsd): string => `${member}/${deviceClass}`;
const totalWeights = new Map<string, number>();
for (const osd of osds) totalWeights.set(groupKeyOf(osd), (totalWeights.get(groupKeyOf(osd)) ?? 0) + weightOf(osd));
