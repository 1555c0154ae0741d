import { expect, test } from 'vitest';
import { type FailureImpact, predictNextFailure } from '../../../../src/model/redundancy/next-failure/next-failure.ts';
import {
  describeMemberLoss,
  describeOsdLoss,
  describeRedundancy,
} from '../../../../src/model/redundancy/next-failure/next-failure-text.ts';

const outlook: FailureImpact = {
  rows: [
    { component: 'psu', member: 'abydos', current: 1, expected: 2, minimum: 1 },
    { component: 'ceph_mon', current: 1, expected: 3, minimum: 2 },
    { component: 'psu', member: 'langara', current: 2, expected: 2, minimum: 1 },
  ],
  losses: [
    { member: 'abydos', resource: 'memory', survives: false, margin: { bytes: -3 * 2 ** 30 } },
    {
      member: 'abydos',
      resource: 'storage_recovery',
      name: 'hdd',
      survives: false,
      margin: { bytes: -1, ratio: -0.25 },
    },
    { member: 'langara', resource: 'memory', survives: true },
  ],
  osds: [
    { osd: '3', member: 'orilla', deviceClass: 'ssd', survives: false, marginBytes: -512 },
    { osd: '4', member: 'orilla', deviceClass: 'ssd', survives: true, marginBytes: 1 },
  ],
};

test('lists losses that the cluster does not survive, with counts and margins, the worst first', () => {
  expect(predictNextFailure(outlook)).toEqual({
    known: true,
    redundancy: [
      { component: 'ceph_mon', member: null, name: null, current: 1, expected: 3, minimum: 2, faults_tolerated: -1 },
      { component: 'psu', member: 'abydos', name: null, current: 1, expected: 2, minimum: 1, faults_tolerated: 0 },
    ],
    member_loss: [
      { member: 'abydos', resource: 'memory', name: null, margin_bytes: -3_221_225_472, margin_ratio: null },
      { member: 'abydos', resource: 'storage_recovery', name: 'hdd', margin_bytes: -1, margin_ratio: -0.25 },
    ],
    osd_loss: [{ osd: '3', member: 'orilla', device_class: 'ssd', margin_bytes: -512 }],
  });
});

test.each([
  ['no data', { rows: [], losses: [], osds: [] }, false],
  ['no faults', { rows: [], losses: [], osds: outlook.osds.slice(1) }, true],
])('%s: no losses, and whether all data is known', (_name, facts, known) => {
  expect(predictNextFailure(facts)).toEqual({ known, redundancy: [], member_loss: [], osd_loss: [] });
});

test.each([
  [0, 1, 'psu abydos: 1 of 2 working, 1 needed: the next failure is an outage'],
  [-1, 0, 'psu abydos: 0 of 2 working, 1 needed: this is an outage'],
])('a component that tolerates %d failures', (faults_tolerated, current, text) => {
  const row = { component: 'psu', member: 'abydos', name: null, current, expected: 2, minimum: 1, faults_tolerated };
  expect(describeRedundancy(row)).toBe(text);
});

test.each([
  [-3 * 2 ** 30, null, 'without abydos: no memory for its instances elsewhere, 3.0 GiB short'],
  [-1, null, 'without abydos: no memory for its instances elsewhere, 1 B short'],
  [null, -0.125, 'without abydos: no memory for its instances elsewhere, 13 % short'],
  [null, null, 'without abydos: no memory for its instances elsewhere'],
  [5, null, 'without abydos: no memory for its instances elsewhere'],
])('the loss of a member with the margin %j or %j', (margin_bytes, margin_ratio, text) => {
  const loss = { member: 'abydos', resource: 'memory', name: null, margin_bytes, margin_ratio };
  expect(describeMemberLoss(loss)).toBe(text);
});

test.each([
  ['storage_recovery', 'hdd', 'without abydos: its data cannot be recovered elsewhere (hdd)'],
  ['lxd_quorum', null, 'without abydos: LXD has no quorum'],
  ['constellation', null, 'without abydos: constellation does not survive'],
])('the loss of a member affects %s', (resource, name, text) => {
  expect(describeMemberLoss({ member: 'abydos', resource, name, margin_bytes: null, margin_ratio: null })).toBe(text);
});

test.each([
  ['orilla', 'ssd', 'without osd.3 (ssd on orilla): its data cannot be recovered elsewhere, 2.0 TiB short'],
  [null, 'ssd', 'without osd.3 (ssd): its data cannot be recovered elsewhere, 2.0 TiB short'],
  [null, null, 'without osd.3: its data cannot be recovered elsewhere, 2.0 TiB short'],
])('the loss of an OSD on %s', (member, device_class, text) => {
  expect(describeOsdLoss({ osd: '3', member, device_class, margin_bytes: -(2 ** 41) })).toBe(text);
});
