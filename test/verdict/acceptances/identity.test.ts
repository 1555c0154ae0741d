import { expect, test } from 'vitest';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import type { Acceptance } from '../../../src/verdict/silences/acceptances/acceptance.ts';
import { appendAcceptances } from '../../../src/verdict/silences/acceptances/files.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, viewsOf } from '../assessing.ts';

const server = { project: 'p', member: '', role: 'resolver', group: 'resolvers' };
const first = { check: 'DnsServiceDown', thing: 'dns.resolver.p.ns1', untilMs: 1000 };

/** Returns a function that reads the facts, and lists the findings that are not accepted. */
function watch(acceptance: Acceptance) {
  const file = temporaryFile('state.json');
  appendAcceptances(file, [acceptance]);
  const evaluator = start(file);
  return (observed: ObservedCluster) =>
    findingsOf(evaluator.update(viewsOf(observed), 0).verdict).flatMap(({ acceptedUntilMs, check, name }) =>
      acceptedUntilMs ? [] : [`${check} ${name}`],
    );
}

const withSilent = (...silent: readonly string[]): ObservedCluster => ({
  dns: ['ns1', 'ns2'].map((name) => ({
    target: name,
    facts: { server: { ...server, name, hasAnswered: !silent.includes(name) } },
  })),
});

test('one server that an earlier release accepted as DnsServiceDown stays accepted, but not an outage', () => {
  const notAccepted = watch({ ...first, state: 'degraded' });
  expect(notAccepted(withSilent('ns1'))).toEqual([]);
  expect(notAccepted(withSilent('ns2'))).toEqual(['DnsOriginDown ns2']);
  expect(notAccepted(withSilent('ns1', 'ns2'))).toEqual(['DnsServiceDown ns1', 'DnsServiceDown ns2']);
});

test('a server that was accepted during an outage stays accepted when another one returns', () => {
  const notAccepted = watch(first);
  expect(notAccepted(withSilent('ns1', 'ns2'))).toEqual(['DnsServiceDown ns2']);
  expect(notAccepted(withSilent('ns1'))).toEqual([]);
});

test('a memory module that an earlier release accepted as BmcMemoryErrors stays accepted, and no other', () => {
  const withFailed = (...ids: readonly string[]): ObservedCluster => {
    const components = ids.map((id) => ({ kind: 'memory', id, name: `DIMM${id}`, health: 'critical' }));
    return { bmc: [{ target: 'a', facts: { member: 'a', powerOn: true, components } }] };
  };
  const notAccepted = watch({ check: 'BmcMemoryErrors', thing: 'part.a.memory.1', untilMs: 1000, state: 'broken' });
  expect(notAccepted(withFailed('1'))).toEqual([]);
  expect(notAccepted(withFailed('1', '2'))).toEqual(['BmcPartUnhealthy DIMM2 of a']);
});

test('an accepted server does not cover one of another backend whose names have the same id', () => {
  const withDown = (backend: string, name: string): ObservedCluster => {
    const servers = [name, 'spare'].map((one) => ({ backend, name: one, address: '', isUp: one === 'spare' }));
    return { haproxy: [{ facts: { service: { project: '', name: 'lb', member: '' }, answers: true, servers } }] };
  };
  const notAccepted = watch({ check: 'HaproxyServerDown', thing: 'backend.q.eu.1', untilMs: 1000 });
  expect(notAccepted(withDown('q', 'eu.1'))).toEqual([]);
  expect(notAccepted(withDown('q.eu', '1'))).toContain('HaproxyServerDown 1 of q.eu');
});
