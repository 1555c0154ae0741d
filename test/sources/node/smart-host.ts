import { readFileSync } from 'node:fs';
import { onTestFinished } from 'vitest';
import { listDrives } from '../../../src/model/hardware/drives/drives.ts';
import { decodeDisks } from '../../../src/protocols/lxd/drives.ts';
import { decodeHost } from '../../../src/protocols/node-exporter/decode.ts';
import { readSmartDrives } from '../../../src/protocols/node-exporter/smart/host-drives.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, viewsOf } from '../../verdict/assessing.ts';

export const releases = ['debian12', 'debian13'] as const;

/** A page that the real collectors have written. `NOW` stands for the time of their last run. */
export const recorded = (release: string, host: 'healthy' | 'faulty' | 'asleep'): string =>
  readFileSync(
    new URL(`../../fixtures/node-exporter/smart/${release}-${host}.txt`, import.meta.url),
    'utf8',
  ).replaceAll(/ 1\.8e\+09$/gm, ' NOW');

/** Groups the lines by family, as node_exporter does. */
export function pageOf(...lines: readonly (string | readonly string[])[]): string {
  const families = new Map<string, string>();
  for (const line of lines.flat()) {
    const [name = ''] = line.split(/[{ ]/);
    families.set(name, `${families.get(name) ?? `# TYPE ${name} gauge\n`}${line}\n`);
  }
  return [...families.values()].join('');
}

/** @param values by the name of their family without `smartmon_`, and for an attribute followed by its id */
export function smartmon(name: string, serial: string, values: Record<string, number> = {}, type = 'sat'): string[] {
  const labels = `disk="/dev/${name}",type="${type}"`;
  const all = {
    device_active: 1,
    device_smart_available: 1,
    device_smart_enabled: 1,
    device_smart_healthy: 1,
    ...values,
  };
  return [
    `smartmon_smartctl_run{${labels}} NOW`,
    `smartmon_device_info{device_model="ST4000NE001-2MA101",${labels},serial_number="${serial}"} 1`,
    ...Object.entries(all).map(([key, value]) => {
      const [family, id] = key.split(' ');
      return `smartmon_${family}{${labels}${id ? `,smart_id="${id}"` : ''}} ${value}`;
    }),
  ];
}

export const asleep = (name: string): string[] => [
  `smartmon_smartctl_run{disk="/dev/${name}",type="sat"} NOW`,
  `smartmon_device_active{disk="/dev/${name}",type="sat"} 0`,
];

export const NVME_FILE = 'node_textfile_mtime_seconds{file="/var/lib/prometheus/node-exporter/nvme.prom"} NOW';

/** As on Debian 12, without a serial number. */
export const nvme = (device: string, values: Record<string, number> = {}): string[] =>
  Object.entries({ critical_warning_total: 0, media_errors_total: 0, percentage_used_ratio: 0.07, ...values }).map(
    ([family, value]) => `nvme_${family}{device="${device}"} ${value}`,
  );

/** An entry of `/1.0/resources`. */
export const hostDisk = (id: string, serial: string, more = {}) => ({
  id,
  serial,
  size: 1e12,
  device_path: `port-${id}`,
  ...more,
});

const MINUTE_MS = 60_000;

/** One server, and a rackwatch with a state file that reads it. */
export class SmartHost {
  nowMs = 1_800_000_000_000;
  /** What LXD lists. */
  disks: readonly object[] | undefined;
  /** Replaces or adds sources. */
  others: ObservedCluster = {};
  /** Set to stop the collectors. */
  lastRunMs: number | undefined;
  bootMs = 0;
  readonly #file = temporaryFile('state.json');
  #evaluator = start(this.#file);

  constructor(disks?: readonly object[]) {
    this.disks = disks;
    onTestFinished(() => this.#evaluator.close());
  }

  async restart(): Promise<void> {
    await this.#evaluator.close();
    this.#evaluator = start(this.#file);
  }

  reboot(): void {
    this.bootMs = this.nowMs + 1000;
  }

  /** Lets time pass, and reads the page. */
  read(text: string, minutes = 15) {
    this.nowMs += minutes * MINUTE_MS;
    const page = Buffer.from(text.replaceAll(/ NOW$/gm, ` ${(this.lastRunMs ?? this.nowMs) / 1000}`));
    const smartDrives = readSmartDrives(page, this.#evaluator.memoryOf('node', 'm1'), this.nowMs, this.bootMs / 1000);
    const observed = {
      lxd: [{ target: 'm1', facts: this.disks ? { drives: decodeDisks(this.disks) } : {} }],
      node: [{ target: 'm1', facts: { ...decodeHost(page), smartDrives } }],
      ...this.others,
    };
    const { input, verdict } = this.#evaluator.update(viewsOf(observed), this.nowMs);
    const findings = findingsOf(verdict).filter(({ check }) => check.startsWith('Drive'));
    const drives = listDrives(input.facts);
    return {
      drives,
      findings,
      faults: findings.map(({ text }) => text.replace(/^drive | of m1/g, '')).sort(),
      verified: drives.filter(({ isVerified }) => isVerified).map(({ name }) => name),
      gaps: verdict.notVerified.filter(({ subject }) => subject.includes('SMART health')),
    };
  }
}
