import { expect, test } from 'vitest';
import { factsView } from '../../../src/engine/insight.ts';
import { rememberedTargets } from '../../../src/model/probes/remembered.ts';
import { thingOf } from '../../../src/model/things.ts';
import { lookOfSection } from '../../../src/ui/tabs.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { renderAt } from '../../ui/render.ts';
import { listMessages } from '../../verdict/alerts/messages.ts';
import { viewsOf } from '../../verdict/assessing.ts';
import { observe, START_MS } from '../../verdict/events/observing.ts';
import { cluster, PUBLIC } from '../probes/cluster.ts';

const silent = { lxd: ['cluster', 'instances', 'a'].map((target) => ({ target, up: false, facts: {} })) };
const timeout = { passedAtMs: START_MS + 60_000, failure: { step: 'connect', reason: 'times out' } } as const;
const outside = { name: 'outside', owner: '', address: '198.51.100.1' };
const OUTAGE = `a does not answer, and clients cannot use ${PUBLIC}:80.`;
const API = 'LXD on a does not answer.';

test.each([
  ['a silent service', [timeout], 'broken', OUTAGE],
  ['a silent service, and an outside URL that passes', [timeout, outside], 'broken', OUTAGE],
  ['no probe', [], 'unknown', API],
  ['a probe that passes', [{}], 'unknown', API],
  ['a port that was closed before', [{ ...timeout, passedAtMs: 1 }], 'unknown', API],
  [
    'no own link',
    [{ failure: { ...timeout.failure, isLocal: true } }],
    'unknown',
    `the host of rackwatch has no route or link, and ${API}`,
  ],
])('the only server is silent, with %s', (_, results, state, headline) => {
  const { read } = observe();
  read(cluster({ facts: { members: [{ name: 'a', url: '', status: 'online', roles: [] }] } }));
  const observed = { ...cluster({ results }), ...silent };
  expect(read(observed).verdict.state).toBe('unknown');
  for (const minutes of [1, 600]) {
    const result = read(observed, minutes);
    expect(result.verdict).toMatchObject({ state, headline, incidents: [{ state }] });
    expect(result.verdict.states.of(thingOf('server', 'a'))).toBe(state);
    const html = renderAt('/servers/a', observed, { input: result.input, verdict: result.verdict });
    expect(/class="heading".*?(broken|unknown)/s.exec(html)?.[1]).toBe(state);
    const page = { findings: findingsOf(result.verdict), states: result.verdict.states, verdict: result.verdict };
    expect(lookOfSection(page, 'servers')).toBe(state);
    expect(listMessages(result).find(({ alert }) => alert === 'ClusterSilent')?.summary).toMatch(
      /\ba does not answer$/,
    );
  }
});

test('a silent API does not explain the failure of one of two services', () => {
  const { read } = observe();
  read(cluster());
  const observed = { ...cluster({ results: [timeout, { name: 'other' }] }), ...silent };
  read(observed);
  expect(read(observed).verdict.headline).toMatch(/times out; LXD on a.* does not answer\.$/);
});

test.each([
  [{}, [PUBLIC, '2001:db8::1']],
  [{ exclude_targets: ['*:80'] }, ['2001:db8::1']],
  [{ exclude_projects: ['lab'] }, [PUBLIC]],
])('the remembered ports with %j', (selection, hosts) => {
  const facts = factsView(viewsOf({ ...cluster({ results: [], selection }), ...silent }));
  const stored = [`${PUBLIC}:80 instance.p.web.http`, '[2001:db8::1]:443 instance.lab.web.https'];
  expect(rememberedTargets(facts, () => stored)?.map(({ host }) => host)).toEqual(hosts);
});
