import { expect, test } from 'vitest';
import { HomeServer } from '../../verdict/instances/home-server.ts';
import { clusterCases } from '../../verdict/trace/cluster-cases.ts';
import { type DelayName, delayNames, withDoubled } from '../../verdict/trace/delays.ts';
import { homeCases } from '../../verdict/trace/home-cases.ts';
import { checkedTrace, Trace } from '../../verdict/trace/trace.ts';
import { TracedCluster } from '../../verdict/trace/traced-cluster.ts';

type Play = (trace: Trace) => unknown;

const cases = [
  ...Object.entries(homeCases).map(([name, play]): [string, Play] => [
    name,
    (trace) => play(new HomeServer(undefined, trace)),
  ]),
  ...Object.entries(clusterCases).map(([name, play]): [string, Play] => [
    name,
    (trace) => play(new TracedCluster(trace)),
  ]),
];

test('each delay has a case, except those of the rules, which change the committed rule files', () => {
  const withoutRules = delayNames.filter((name) => !name.startsWith('rules.'));
  expect(cases.map(([name]) => name).toSorted()).toEqual(withoutRules.toSorted());
});

test.each(cases)('%s', async (name, play) => {
  const [usual, doubled] = [checkedTrace(), new Trace()];
  await play(usual);
  await withDoubled(name as DelayName, async () => play(doubled));
  expect(doubled.lines, 'the trace must depend on this delay').not.toEqual(usual.lines);
});
