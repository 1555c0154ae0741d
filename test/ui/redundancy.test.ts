import { expect, test } from 'vitest';
import type { FailureImpact } from '../../src/model/redundancy/next-failure/next-failure.ts';
import { renderAt, rowsOf, textOf } from './render.ts';

const impactOf = (psus: number, mons: number): FailureImpact => ({
  rows: [
    { component: 'psu', member: 'abydos', current: psus, expected: 2, minimum: 1 },
    { component: 'ceph_mon', current: mons, expected: 3, minimum: 2 },
  ],
  losses: [{ member: 'abydos', resource: 'ceph_quorum', survives: true }],
  osds: [],
});

const render = (impact: FailureImpact) => renderAt('/monitoring', {}, { impact });

test.each([
  [
    'a healthy cluster',
    impactOf(2, 3),
    'Each of the 2 components can tolerate a failure.',
    [
      ['Power supplies abydos', '1', '2 of 2', '1'],
      ['Ceph monitors', '1', '3 of 3', '2'],
    ],
  ],
  [
    'one that has lost its quorum and a power supply',
    impactOf(1, 1),
    '2 of 2 components cannot tolerate another failure.',
    [
      ['Ceph monitors', 'outage', '1 of 3', '2'],
      ['Power supplies abydos', 'none', '1 of 2', '1'],
    ],
  ],
])('%s: the worst first, with states as text and not only as colors', (_name, impact, summary, rows) => {
  const html = render(impact);
  expect(html).toContain(summary);
  expect(rowsOf(html, 'Redundancy')).toEqual(rows);
  expect(html).toContain('The cluster tolerates the loss of any one server');
});

test('shows the effects of the loss of a server', () => {
  const losses = [{ member: '<m1>', resource: 'ceph_quorum', survives: false }] as const;
  expect(textOf(render({ ...impactOf(2, 3), losses }))).toContain('without <m1>: Ceph has no quorum');
});

test('does not promise to survive a loss that was not simulated', () => {
  expect(render({ ...impactOf(2, 3), losses: [] })).toContain('The effect of losing a server is not known.');
});

test('is left out without facts', () => {
  expect(render({ rows: [], losses: [], osds: [] })).not.toContain('Redundancy');
});
