import pino from 'pino';
import { expect, test } from 'vitest';
import { expectationsConfig } from '../../../src/config/expectations.ts';
import { DAY_MS } from '../../../src/engine/units.ts';
import { Expectations } from '../../../src/verdict/expectations/expectations.ts';
import { type ObservedCluster, viewOf } from '../../insights/targets.ts';
import { temporaryFile } from '../../support/temporary.ts';

/** Observes one state a day, each with a new process, and returns what is missing at the end. */
function missingAfter(...states: readonly ObservedCluster[]): readonly string[] {
  const config = expectationsConfig.parse({ state_file: temporaryFile('state.json') });
  let missing: readonly string[] = [];
  for (const [day, state] of states.entries()) {
    const expectations = new Expectations({ config, writesStateFile: true, log: pino({ level: 'silent' }) });
    const known = expectations.observe({ facts: viewOf(state), targets: [], sources: {}, nowMs: (day + 1) * DAY_MS });
    missing = known.missing.map(({ kind, name }) => `${kind} ${name}`);
    expectations.close();
  }
  return missing;
}

const ceph = (facts: object): ObservedCluster => ({ ceph: [{ facts: { staleReasons: [], ...facts } }] });
const monitors = (names: string) =>
  ceph({ mons: { majority: 2, mons: [...names].map((name) => ({ name, member: name, inQuorum: true })) } });

test.each([
  ['abc abcd bcd', []],
  ['abc bc bcd', []],
  ['abc bcd cde', []],
  ['abc abcd abcde cde', []],
  ['abc bc', ['monitor a']],
  ['abc abcd abc', ['monitor d']],
  ['abc abcd cd', ['monitor b']],
  ['abc abcd bcd cd', ['monitor b']],
  [`a ${'abc '.repeat(8)}bc`, ['monitor a']],
])('the monitors %s leave %j missing', (states, missing) => {
  expect(missingAfter(...states.split(' ').map(monitors))).toEqual(missing);
});

test.each([
  ['mgrs', 'manager'],
  ['mdss', 'mds'],
])('only a later daemon on the same host replaces one of the %s', (key, kind) => {
  const daemons = (...names: string[]) => ceph({ [key]: names.map((name) => ({ name, member: name[0] })) });
  expect(missingAfter(daemons('a1', 'b1'), daemons('b1'), daemons('a2', 'b1'))).toEqual([]);
  expect(missingAfter(daemons('a1', 'b1'), daemons('c1', 'b1'))).toEqual([`${kind} a1`]);
  expect(missingAfter(daemons('a1'), daemons('a1', 'a2'), daemons('a2'))).toEqual([`${kind} a1`]);
});

/** The first letter of a chassis is its host. */
function ovn(members: string, ids: readonly string[], configLag = 0): ObservedCluster {
  const chassis = ids.map((id) => ({ chassis: id, member: id[0], encapAddresses: [], configLag }));
  const lxd = { clustered: true, members: [...members].map((name) => ({ name, status: 'online' })) };
  return { ovn: [{ facts: { chassis } }], lxd: [{ facts: lxd }] };
}

test.each([
  ['has a successor on its host', ovn('ab', ['a2', 'b1', 'g1']), []],
  ['was on a removed member', ovn('b', ['b1', 'g1']), []],
  ['has stopped', ovn('ab', ['b1', 'g1']), ['chassis a1']],
  ['has stopped while another member joins', ovn('abc', ['b1', 'c1', 'g1']), ['chassis a1']],
  ['has stopped outside of the cluster', ovn('ab', ['a1', 'b1']), ['chassis g1']],
  ['leaves only a row that confirms nothing', ovn('ab', ['a0', 'b1', 'g1'], 5), ['chassis a1']],
])('a chassis that %s', (_name, state, missing) => {
  expect(missingAfter(ovn('ab', ['a1', 'b1', 'g1']), state)).toEqual(missing);
});
