import { expect, test } from 'vitest';
import { createLimits } from '../../../src/checks/framework/limits.ts';
import { findingsOf } from '../judging.ts';

const DAY = 86_400;
const now = 10_000 * DAY;

function balancer(name: string, lifetimeDays: number, daysLeft: number, fingerprint = 'ab') {
  const expiresAt = now + daysLeft * DAY;
  const certificate = {
    file: 'a.pem',
    subject: 'a.example',
    fingerprint,
    validFrom: expiresAt - lifetimeDays * DAY,
    expiresAt,
  };
  return { target: name, facts: { service: { project: '', name, member: '' }, certificates: [certificate] } };
}

const judge = (haproxy: ReturnType<typeof balancer>[], limits = {}) =>
  findingsOf({ haproxy }, { nowMs: 1000 * now, limits: createLimits(limits) });

test.each([
  ['ten years', 3650, 31, 29, '29 days'],
  ['a year', 365, 31, 29, '29 days'],
  ['90 days', 90, 17, 11, '11 days'],
  ['45 days', 45, 8, 5, '5 days'],
  ['7 days', 7, 25 / 24, 0.75, '18 hours'],
  ['6 days', 6, 1, 0.5, '12 hours'],
  ['24 hours', 1, 6 / 24, 2 / 24, '2 hours'],
  ['12 hours', 0.5, 3 / 24, 0.04, 'less than an hour'],
])('a certificate of %s warns once its renewal is overdue', (_name, lifetime, inTime, overdue, words) => {
  expect(judge([balancer('h1', lifetime, inTime)])).toEqual([]);
  expect(judge([balancer('h1', lifetime, overdue)])).toMatchObject([
    {
      check: 'ServedCertificateExpiring',
      state: 'degraded',
      text: `the certificate "a.example" of h1 expires in ${words}`,
    },
  ]);
});

test('the share of the lifetime can be lowered for a client that renews late', () => {
  expect(judge([balancer('h1', 90, 7)], { 'ServedCertificateExpiring.lifetime': 0.07 })).toEqual([]);
});

test.each([
  ['has expired', -2],
  ['is not yet valid', 91],
])('a certificate that %s is one outage, which names those that serve it', (words, daysLeft) => {
  expect(
    judge([balancer('h1', 90, daysLeft), balancer('h2', 90, 80, 'cd'), balancer('h3', 90, daysLeft)]),
  ).toMatchObject([
    {
      check: 'ServedCertificateInvalid',
      state: 'broken',
      thing: 'certificate.served.ab',
      text: `the certificate "a.example" of h1 and h3 ${words}`,
      details: ['a.pem'],
    },
  ]);
});

test('the clock of an authority may be some seconds ahead', () => {
  expect(judge([balancer('h1', 90, 90 + 20 / DAY)])).toEqual([]);
});
