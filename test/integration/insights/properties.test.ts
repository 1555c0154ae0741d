import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { redundancy } from '../../../src/insights/redundancy.ts';
import { survival } from '../../../src/insights/survival.ts';
import { rackFacts, withoutMember } from '../../insights/rack-facts.ts';
import { type ObservedCluster, valuesOf } from '../../insights/targets.ts';
import { ledgerOf } from '../../model/redundancy/services/ledger.ts';
import { memberLosses, osdLosses } from '../../model/redundancy/survival/losses.ts';

const options = { nowMs: 100_000 };
const runs = { numRuns: 300 };

const rackAndMember = rackFacts.chain(({ observed, members }) =>
  fc.record({ observed: fc.constant(observed), member: fc.constantFrom(...members) }),
);

/** Expects that the value at the index `at` has not increased in any line of `after`. */
function expectNoRise(before: Record<string, number[]>, after: Record<string, number[]>, at: number): void {
  for (const [name, line] of Object.entries(after)) {
    const old = before[name]?.[at];
    if (old !== undefined && (line[at] as number) > old) expect.fail(`${name} rose from ${old} to ${line[at]}`);
  }
}

test('the loss of a member never increases the number of tolerated failures', async () => {
  await fc.assert(
    fc.property(rackAndMember, ({ observed, member }) => {
      expectNoRise(ledgerOf(observed, options), ledgerOf(withoutMember(observed, member), options), 3);
    }),
    runs,
  );
});

test('a loss that the cluster does not survive is not survived after another loss either', async () => {
  await fc.assert(
    fc.property(rackAndMember, ({ observed, member }) => {
      const lost = withoutMember(observed, member);
      // Existing losses do not count again.
      const others = Object.entries(memberLosses(lost, options)).filter(([name]) => !name.startsWith(`${member} `));
      expectNoRise(memberLosses(observed, options), Object.fromEntries(others), 0);
      expectNoRise(osdLosses(observed, options), osdLosses(lost, options), 0);
    }),
    runs,
  );
});

test('the number of tolerated failures is that of units beyond the minimum', async () => {
  await fc.assert(
    fc.property(rackFacts, ({ observed }) => {
      for (const [current, , minimum, tolerated] of Object.values(ledgerOf(observed, options))) {
        expect(tolerated).toBe((current as number) - (minimum as number));
      }
    }),
    runs,
  );
});

/**
 * Source of each line, by the first word of its component, the word of its resource, or a label of the explained fault.
 */
const sourceOf: Readonly<Record<string, string>> = {
  psu: 'bmc',
  fan: 'bmc',
  bond_leg: 'lxd',
  mesh_link: 'lxd',
  lxd_voter: 'lxd',
  anycast_origin: 'lxd',
  osd: 'ceph',
  ceph_mon: 'ceph',
  ceph_mgr: 'ceph',
  ceph_mds: 'ceph',
  ceph_osd_host: 'ceph',
  ovn_nb: 'ovn',
  ovn_sb: 'ovn',
  ovn_northd: 'ovn',
  ovn_gateway: 'ovn',
  vrrp_backup: 'frr',
  bgp_transit: 'frr',
  memory: 'lxd',
  lxd_quorum: 'lxd',
  ceph_quorum: 'ceph',
  storage_availability: 'ceph',
  storage_recovery: 'ceph',
  ...{
    without_destination_info: 'lxd',
    gateways: 'ovn',
    ovn_nb_quorum: 'ovn',
    ovn_sb_quorum: 'ovn',
    network: 'ovn',
  },
};

const speakingSources = fc.subarray(['lxd', 'ceph', 'ovn', 'frr', 'bmc']);

/** Each series that the insights derive from some of the sources, with its word in `sourceOf`. */
function seriesOf(observed: ObservedCluster, speaking: readonly string[]) {
  const known = Object.fromEntries(Object.entries(observed).filter(([source]) => speaking.includes(source)));
  return [redundancy, survival]
    .flatMap((insight) => [...valuesOf(insight, known, options).keys()])
    .map((series) => ({
      series,
      word: /(?:(?:component|resource)="|absence_info.*,|instance_(?=without))(\w+)/.exec(series)?.[1] ?? 'osd',
    }));
}

test('a silent source has no samples, whatever other sources report', async () => {
  await fc.assert(
    fc.property(rackFacts, speakingSources, ({ observed }, speaking) => {
      for (const { series, word } of seriesOf(observed, speaking)) expect(speaking, series).toContain(sourceOf[word]);
    }),
    runs,
  );
});

test('the random clusters have every kind of series', async () => {
  // This tests the generator, and not every seed has to reach every kind.
  const clusters = await fc.sample(fc.tuple(rackFacts, speakingSources), { ...runs, seed: 1 });
  const words = new Set(
    clusters.flatMap(([{ observed }, speaking]) => seriesOf(observed, speaking).map(({ word }) => word)),
  );
  expect(Object.keys(sourceOf).filter((word) => !words.has(word))).toEqual([]);
});

test('sources without facts have no samples', () => {
  const empty = Object.fromEntries(['lxd', 'ceph', 'ovn', 'frr', 'bmc'].map((source) => [source, [{ facts: {} }]]));
  expect([...valuesOf(redundancy, empty), ...valuesOf(survival, empty)]).toEqual([]);
});
