import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ledgerOf } from '../../model/redundancy/services/ledger.ts';
import { memberLosses } from '../../model/redundancy/survival/losses.ts';
import { ask, ceph, lxd, member, osd, pool } from '../../preflight/asking.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { temporaryFile } from '../../support/temporary.ts';

interface Layout {
  readonly size: number;
  readonly minSize: number;
  readonly redundancy?: { readonly kind: 'erasure'; readonly data: number; readonly coding: number };
}

interface Case {
  readonly layout: Layout;
  readonly failureDomain: string;
  /** The host of each OSD. */
  readonly places: readonly string[];
  readonly dead: readonly number[];
}

const erasure = (data: number, coding: number, minSize: number): Layout => ({
  size: data + coding,
  minSize,
  redundancy: { kind: 'erasure', data, coding },
});
const replicated = (size: number, minSize: number): Layout => ({ size, minSize });
const layouts = [
  replicated(2, 1),
  replicated(3, 1),
  replicated(3, 2),
  replicated(4, 2),
  erasure(2, 1, 2),
  erasure(2, 2, 3),
  erasure(2, 3, 3),
  erasure(4, 2, 4),
];

const cases = fc.constantFrom(...layouts).chain((layout) =>
  fc
    .array(fc.integer({ min: 1, max: 3 }), { minLength: Math.max(3, layout.size), maxLength: 6 })
    .chain((counts): fc.Arbitrary<Case> => {
      const places = counts.flatMap((count, index) => Array<string>(count).fill('abcdef'.charAt(index)));
      const dead = fc.subarray([...places.keys()], { maxLength: 2 });
      return fc
        .record({ dead, failureDomain: fc.constantFrom('host', 'host', 'osd') })
        .map((more) => ({ layout, places, ...more }));
    }),
);

/** The OSDs of so many placement groups that each combination of three occurs. */
function placeWithCrush({ failureDomain, layout: { redundancy, size }, places }: Case): number[][] {
  const hosts = [...Map.groupBy([...places.keys()], (id) => places[id])];
  const bucket = (head: string, id: number, items: readonly string[]) =>
    `${head} {\nid ${id}\nalg straw2\nhash 0\n${items.map((item) => `item ${item}\n`).join('')}}`;
  const [type, mode] = redundancy ? ['erasure', 'indep'] : ['replicated', 'firstn'];
  const file = temporaryFile('crush');
  writeFileSync(
    file,
    [
      'tunable choose_local_tries 0\ntunable choose_local_fallback_tries 0\ntunable choose_total_tries 500',
      ...places.map((_, id) => `device ${id} osd.${id}`),
      'type 0 osd\ntype 1 host\ntype 2 root',
      ...hosts.map(([name, ids], index) =>
        bucket(
          `host ${name}`,
          -2 - index,
          ids.map((id) => `osd.${id} weight 1`),
        ),
      ),
      bucket(
        'root default',
        -1,
        hosts.map(([name, { length }]) => `${name} weight ${length}`),
      ),
      `rule vms {\nid 0\ntype ${type}\nmin_size 1\nmax_size 10\nstep take default`,
      `step ${failureDomain === 'osd' ? 'choose' : 'chooseleaf'} ${mode} 0 type ${failureDomain}\nstep emit\n}\n`,
    ].join('\n'),
  );
  const options = [
    '-o',
    `${file}.bin`,
    '--test',
    '--show-mappings',
    '--num-rep',
    `${size}`,
    '--min-x',
    '0',
    '--max-x',
    '9999',
  ];
  const output = execFileSync('crushtool', ['-c', file, ...options], { encoding: 'utf8' });
  return [...new Set(output.match(/\[.*\]/g))].map((osds) => JSON.parse(osds));
}

function compare(example: Case): void {
  const { dead, failureDomain, layout, places } = example;
  const hosts = [...new Set(places)];
  const groups = placeWithCrush(example).map((ids) => ids.filter((id) => !dead.includes(id)).map((id) => places[id]));
  const countInactive = (lost: readonly unknown[]) =>
    groups.filter((group) => group.filter((host) => !lost.includes(host)).length < layout.minSize).length;
  const undersized = groups.filter(({ length }) => length < layout.size).length;
  const observed = {
    lxd: lxd({ members: hosts.map((name) => member(name)) }),
    ceph: ceph({
      osds: places.map((host, id) => osd(id, host, { up: !dead.includes(id) })),
      pools: [pool({ ...layout, failureDomain, inactivePgs: countInactive([]) }, { undersized, degraded: undersized })],
    }),
  };
  const subsets = Array.from({ length: 2 ** hosts.length }, (_, bits) =>
    hosts.filter((_, index) => (bits >> index) & 1),
  );
  const fatal = subsets.sort((a, b) => a.length - b.length).find((lost) => countInactive(lost) > 0) ?? [];
  expect(ledgerOf(observed)['ceph_osd_host vms']?.[3]).toBe(fatal.length - 1);
  const losses = memberLosses(observed);
  expect(hosts.map((host) => [losses[`${host} storage_availability vms`], ask(observed, host).answer])).toEqual(
    hosts.map((host) => (countInactive([host]) === 0 ? [[1], 'yes'] : [[0], 'no'])),
  );
}

describeLab('crushtool', () => {
  test('spare servers, losses and preflight agree with the placement of crushtool', async () => {
    const twoDeadOsds: Case = {
      layout: replicated(4, 2),
      failureDomain: 'host',
      places: [...'aabbccdd'],
      dead: [0, 2],
    };
    await fc.assert(fc.property(cases, compare), { numRuns: 50, examples: [[twoDeadOsds]] });
  });
});
