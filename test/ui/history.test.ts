import { expect, test } from 'vitest';
import { Serving } from '../archive/serving.ts';
import { cluster, PUBLIC } from '../checks/probes/cluster.ts';
import { instance, lxd } from '../verdict/small-cluster.ts';
import { linksOf } from './render.ts';

function affectedOn(serving: Serving, url: string) {
  const [, html = ''] = /<span class="soft affected">(.*?)<\/span>/.exec(serving.page(url)) ?? [];
  return { text: html.replaceAll(/<[^>]*>/g, ''), links: linksOf(html) };
}

test.each(['/history', '/week'])('on %s, the affected instances are links, unless they were deleted', (url) => {
  const instances = ['db', 'gone', 'web', 'www'].map((name) => instance(name, 'a'));
  const unreported = instances.map((running) => ({ ...running, state: 'error' }));
  const serving = new Serving()
    .pass(2, lxd({ instances }))
    .pass(5, lxd({ instances: unreported }, { a: 'offline' }))
    .pass(2, lxd({ instances }))
    .pass(1, lxd({ instances: instances.filter(({ name }) => name !== 'gone') }));
  expect(affectedOn(serving, url)).toEqual({
    text: 'p/db, p/gone, p/web and 1 more',
    links: ['./instances/p/db', './instances/p/web'],
  });
});

test('an affected probe is a link', () => {
  const failure = { step: 'connect', reason: 'refuses connections', isRefused: true } as const;
  const serving = new Serving().pass(2, cluster()).pass(5, cluster({ results: [{ failure }] }));
  expect(affectedOn(serving, '/history').links).toEqual([`./probes?probe=${PUBLIC}%3A80`, './instances/p/web']);
});
