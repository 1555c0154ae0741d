import { expect, test } from 'vitest';
import { freePort } from '../../../support/free-port.ts';
import { type FrrVersion, socketsOf } from '../../../support/labs/frr.ts';
import { until } from '../../../support/labs/lab.ts';
import { Page, type Sample } from '../../../support/labs/page.ts';
import { start } from '../../../support/labs/process.ts';
import type { OpenFrr } from '../open-frr.ts';

/** Current metrics of r1 from prometheus-frr-exporter. */
async function readExporter(version: FrrVersion): Promise<Page> {
  const port = await freePort();
  const flags = ['--collector.bgp6', '--collector.vrrp', '--no-collector.bfd', '--no-collector.ospf'];
  const addresses = [`--web.listen-address=127.0.0.1:${port}`, `--frr.socket.dir-path=${socketsOf(version, 'r1')}`];
  const exporter = start('frr-exporter', 'prometheus-frr-exporter', [...addresses, ...flags]);
  try {
    return await until(
      async () => {
        const text = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
        return text.includes('frr_bgp_peer_state{') && new Page(text);
      },
      { what: 'frr_exporter has a page' },
    );
  } finally {
    await exporter.stop();
  }
}

/** Metrics of the exporter itself. */
const isAboutItself = ({ name }: Sample): boolean =>
  !name.startsWith('frr_') ||
  /^frr_(collector_up|exporter_build_info|scrape_duration_seconds|scrapes_total)$/.test(name);

/** Intentional differences with their reason. Everything else must exist with the same labels. */
function explainDifference({ name, labels, value }: Sample, ours: Page): string | undefined {
  const { peer, vrf, afi } = labels as Record<string, string>;
  const session = { router: 'r1', vrf: vrf ?? '', peer: peer ?? '' };
  const established = ours.value('frr_bgp_peer_session_state', { ...session, state: 'Established' });
  if (name === 'frr_bgp_peer_state' && value === 1 && afi !== undefined)
    return ours.value('frr_bgp_peer_negotiated', { ...session, afi }) === 0
      ? 'the family was not negotiated'
      : undefined;
  if (/^frr_bgp_peer_(uptime_seconds|prefixes_\w+)$/.test(name) && established === 0)
    return 'a session that is down has no uptime and no prefixes';
  return undefined;
}

/** Counters and clocks change between the two reads. */
const changesOften = (name: string): boolean => /(_total|uptime_seconds)$/.test(name) && !/_count_total$/.test(name);

/** Comparison with prometheus-frr-exporter on the same router. @param read returns the opened routers r1, r2 and r3 */
export function testComparison(version: FrrVersion, read: () => OpenFrr): void {
  test('every value of prometheus-frr-exporter is exposed, with its labels', async () => {
    await until(
      async () => {
        const theirs = await readExporter(version);
        const ours = new Page((await read().scrape()).text);
        const compared = theirs.samples.filter((sample) => !isAboutItself(sample) && !explainDifference(sample, ours));
        expect(compared.length).toBeGreaterThan(100);
        for (const { name, labels, value } of compared) {
          const ourValue = ours.value(name, { ...labels, router: 'r1' });
          expect(ourValue, `${name} ${JSON.stringify(labels)}`).toBeDefined();
          if (!changesOften(name)) expect(ourValue, `${name} ${JSON.stringify(labels)}`).toBe(value);
        }
        return true;
      },
      { what: 'both exporters agree', everyMs: 500, timeoutMs: 30_000 },
    );
  });

  test('every difference has a reason', async () => {
    const theirs = await readExporter(version);
    const ours = new Page((await read().scrape()).text);
    const reasons = new Set(theirs.samples.flatMap((sample) => explainDifference(sample, ours) ?? []));
    expect([...reasons].sort()).toEqual([
      'a session that is down has no uptime and no prefixes',
      'the family was not negotiated',
    ]);
  });
}
