import { expect, test } from 'vitest';
import { preparePreflight } from '../../src/preflight/preflight.ts';
import { allFindingsOf, computeVerdict } from '../../src/verdict/incidents/verdict.ts';
import { type GivenInput, inputOf } from '../checks/judging.ts';
import { lxd } from '../verdict/small-cluster.ts';

function ask(given: GivenInput) {
  const input = inputOf(lxd(), given);
  return preparePreflight(input, { findings: allFindingsOf(computeVerdict(input)) })('a');
}

test('for preflight, alerts that reach nobody are only a note', () => {
  const { notes, ...answer } = ask({ delivery: { scrapes: 'missing', alertmanager: 'unknown' } });
  expect(ask({})).toMatchObject(answer);
  expect(notes).toContainEqual(expect.objectContaining({ check: 'AlertingInterrupted' }));
});
