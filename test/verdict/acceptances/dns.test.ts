import { expect, test } from 'vitest';
import type { Acceptance } from '../../../src/verdict/acceptances/acceptance.ts';
import { appendAcceptances } from '../../../src/verdict/acceptances/files.ts';
import { findingsOf } from '../../../src/verdict/verdict.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, viewsOf } from '../assessing.ts';

const server = { project: 'p', member: '', role: 'resolver', group: 'resolvers' };
const first = { check: 'DnsServiceDown', thing: 'dns.resolver.p.ns1', untilMs: 1000 };

/** Returns a function that takes the silent servers, and lists the findings that are not accepted. */
function watch(acceptance: Acceptance) {
  const file = temporaryFile('state.json');
  appendAcceptances(file, [acceptance]);
  const assessment = start(file);
  return (...silent: readonly string[]) => {
    const dns = ['ns1', 'ns2'].map((name) => ({
      target: name,
      facts: { server: { ...server, name, hasAnswered: !silent.includes(name) } },
    }));
    const findings = findingsOf(assessment.update(viewsOf({ dns }), 0).verdict);
    return findings.flatMap(({ acceptedUntilMs, check, name }) => (acceptedUntilMs ? [] : [`${check} ${name}`]));
  };
}

test('one server that an earlier release accepted as DnsServiceDown stays accepted, but not an outage', () => {
  const notAccepted = watch({ ...first, state: 'degraded' });
  expect(notAccepted('ns1')).toEqual([]);
  expect(notAccepted('ns2')).toEqual(['DnsOriginDown ns2']);
  expect(notAccepted('ns1', 'ns2')).toEqual(['DnsServiceDown ns1', 'DnsServiceDown ns2']);
});

test('a server that was accepted during an outage stays accepted when another one returns', () => {
  const notAccepted = watch(first);
  expect(notAccepted('ns1', 'ns2')).toEqual(['DnsServiceDown ns2']);
  expect(notAccepted('ns1')).toEqual([]);
});
