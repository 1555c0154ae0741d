import { expect, test } from 'vitest';
import type { FailureImpact } from '../../src/model/next-failure/next-failure.ts';
import { renderRedundancy } from '../../src/ui/redundancy.ts';

const outlookOf = (psus: number, mons: number): FailureImpact => ({
  rows: [
    { component: 'psu', member: 'abydos', current: psus, expected: 2, minimum: 1 },
    { component: 'ceph_mon', current: mons, expected: 3, minimum: 2 },
  ],
  losses: [],
  osds: [],
});

const cells = (html: string) =>
  [...html.matchAll(/<tr><td class="nowrap (good|bad)">(.*?)<\/tr>/g)].map(([, color, row = '']) => [
    color,
    ...row.replace(/<\/td>$/, '').split('</td><td>'),
  ]);

test.each([
  [
    'a healthy cluster',
    outlookOf(2, 3),
    'Each of 2 components tolerates a failure.',
    [
      ['good', '✓ 1', 'psu', 'abydos', '', '2', '2', '1'],
      ['good', '✓ 1', 'ceph_mon', '', '', '3', '3', '2'],
    ],
  ],
  [
    'one that has lost its quorum and a power supply',
    outlookOf(1, 1),
    'Of 2 components, 2 tolerate no further failure.',
    [
      ['bad', '✗ outage', 'ceph_mon', '', '', '1', '3', '2'],
      ['bad', '△ none', 'psu', 'abydos', '', '1', '2', '1'],
    ],
  ],
])('%s: the worst first, with states as text and not only as colors', (_name, outlook, summary, rows) => {
  const html = renderRedundancy(outlook);
  expect(html).toContain(summary);
  expect(cells(html)).toEqual(rows);
  expect(html).toContain('The cluster tolerates the loss of any one server');
});

test('shows the effects of the loss of a server, and escapes names', () => {
  const losses = [{ member: '<m1>', resource: 'ceph_quorum', survives: false }] as const;
  const html = renderRedundancy({ ...outlookOf(2, 3), losses });
  expect(html).toContain('<li>without &lt;m1&gt;: Ceph has no quorum</li>');
});

test('is empty without facts', () => {
  expect(renderRedundancy({ rows: [], losses: [], osds: [] })).toBe('');
});
