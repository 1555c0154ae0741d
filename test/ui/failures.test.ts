import { expect, test } from 'vitest';
import { SourceError } from '../../src/engine/errors.ts';
import { renderFailures } from '../../src/ui/targets.ts';

test('shows a common reason of several collectors once', () => {
  const late = new SourceError('timeout', 'timed out after 9 s');
  const html = renderFailures([
    { collector: 'bgp', failure: late },
    { collector: 'daemons' },
    { collector: 'routes', failure: new SourceError('protocol', 'no <JSON>') },
    { collector: 'bfd', failure: new SourceError('timeout', 'timed out after 9 s') },
  ]);
  expect(html).toBe(
    '<b>bgp, bfd</b> timed out after 9 s <code>timeout</code><br><b>routes</b> no &lt;JSON&gt; <code>protocol</code>',
  );
});

test('is empty without failures', () => {
  expect(renderFailures([{ collector: 'bgp' }])).toBe('');
});
