import { regroupText } from '../../../engine/text/regroup-text.ts';
import { wantedSections } from '../../../protocols/ceph/manager/sections.ts';
import { healthFamilies, isCoreFamily } from '../native-families.ts';
import { type CephCollector, isHealthKnown, requireMetrics } from './collector.ts';

export const families: CephCollector = {
  name: 'families',
  help: "Native metrics of Ceph managers and exporters, for Ceph's own dashboards and rules. Only enable it if no other job scrapes Ceph.",
  // A second copy of these series in one Prometheus breaks the joins of Ceph's own rules.
  isOptIn: true,
  metrics: [],
  async collect({ client, config, family, signal }) {
    const reading = await client.read(signal);
    const isKnown = isHealthKnown(reading);
    const isSelected = (name: string) =>
      name.startsWith('ceph_') &&
      (config.families === 'all' || isCoreFamily(name)) &&
      (isKnown || !healthFamilies.has(name));
    for (const { bytes, replacedFamilies } of requireMetrics(reading).bodies) {
      const isExposed = (name: string) => isSelected(name) && !replacedFamilies.has(name);
      await regroupText(readSections(bytes, isExposed), { family, keep: isExposed });
    }
    return undefined;
  },
};

function* readSections(text: Buffer, isExposed: (family: string) => boolean): Generator<Buffer> {
  for (const { start, end } of wantedSections(text, isExposed)) yield text.subarray(start, end);
}
