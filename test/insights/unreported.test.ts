import { expect, test } from 'vitest';
import { unreported } from '../../src/insights/unreported.ts';
import { renderAt, textOf } from '../ui/render.ts';
import { valuesOf } from './targets.ts';

const usage = { subject: 'osd_usage', what: 'how full <each> OSD is', metrics: [], remedy: 'ceph config set a b' };
const observed = { ceph: [{ target: 'cluster', facts: { unreported: [usage] } }] };

test('each unreported value is a series', () => {
  expect([...valuesOf(unreported, observed)]).toEqual([
    ['rackwatch_untold{source="ceph",target="cluster",subject="osd_usage"}', 1],
  ]);
  expect([...valuesOf(unreported, { ceph: [{ facts: {} }] })]).toEqual([]);
});

test('the status page lists it once, with the command that enables it', () => {
  const text = textOf(renderAt('/monitoring', observed));
  expect(text).toContain(
    'How full <each> OSD is Reason: ceph does not report it with its settings Fix: ceph config set a b',
  );
  expect(text.match(/how full/gi)).toHaveLength(1);
  expect(renderAt('/monitoring', {})).not.toContain('does not report');
});
