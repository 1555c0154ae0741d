import { expect, test } from 'vitest';
import { unreported } from '../../src/insights/unreported.ts';
import { renderUnreported } from '../../src/ui/targets.ts';
import { valuesOf, viewOf } from './targets.ts';

const usage = { subject: 'osd_usage', what: 'how full <each> OSD is', metrics: [], remedy: 'ceph config set a b' };
const observed = { ceph: [{ target: 'cluster', facts: { unreported: [usage] } }] };

test('each unreported value is a series', () => {
  expect([...valuesOf(unreported, observed)]).toEqual([
    ['rackwatch_untold{source="ceph",target="cluster",subject="osd_usage"}', 1],
  ]);
  expect([...valuesOf(unreported, { ceph: [{ facts: {} }] })]).toEqual([]);
});

test('the status page shows the command that enables it', () => {
  expect(renderUnreported(viewOf(observed))).toContain(
    '<li>ceph: cluster does not report how full &lt;each&gt; OSD is. To enable: <code>ceph config set a b</code></li>',
  );
  expect(renderUnreported(viewOf({}))).toBe('');
});
