import { expect, test } from 'vitest';
import type { DatedFinding } from '../../src/checks/framework/finding.ts';
import { toPreflightResponse } from '../../src/http/responses/preflight.ts';
import { toVerdictResponse } from '../../src/http/responses/verdict.ts';
import { thingOf } from '../../src/model/things.ts';

/** Adds a field to every object in the value. */
const withInternalFields = <T>(value: T): T =>
  JSON.parse(JSON.stringify(value), (_key, item) =>
    typeof item === 'object' && !Array.isArray(item) ? { ...item, internal: true } : item,
  );

const asJson = (value: object): unknown => JSON.parse(JSON.stringify(value));

const required = {
  ...({ key: 'CephOsdDown osd.5', check: 'CephOsdDown', part: 'storage', state: 'degraded' } as const),
  ...{ thing: 'osd.5', name: 'osd.5 of langara', text: 'osd.5 of langara is down', sinceMs: 3 },
};

const verified = { text: '11 of 12 OSDs are up', isComplete: false, part: 'storage' } as const;

const responseWith = <F>(finding: F) => ({ ...verdictWith(finding), verified: [verified.text] });

const verdictWith = <F>(finding: F) =>
  ({
    state: 'degraded',
    isMaintenance: false,
    headline: 'An OSD is down.',
    sentence: 'Degraded.',
    incidents: [],
    groups: [],
    acceptedOutages: [],
    layers: [{ layer: 'ovn', title: 'OVN', evidence: '3 networks', coverage: 'unread' }],
    verified: [verified],
    notVerified: [],
    sinceMs: 1,
    parts: [
      {
        part: 'storage',
        state: 'degraded',
        isMaintenance: false,
        sentence: 'An OSD is down.',
        sinceMs: 2,
        findings: [finding],
      },
    ],
    unwatched: ['routing'],
  }) as const;

test('a verdict has the released fields under their released names, and no others', () => {
  const common = {
    ...required,
    member: 'langara',
    details: ['osd.5 is down'],
    affects: [{ thing: 'pool.rbd', name: 'rbd' }],
    dependsOn: ['server.langara'],
    cause: { check: 'MemberOffline', thing: 'server.langara' },
    acceptedUntilMs: 4,
    isUnconfirmed: true,
  } as const;
  const finding: DatedFinding = {
    ...common,
    subject: thingOf('osd', '5'),
    plural: 'OSDs are down',
    possibleCauses: ['a'],
    isOutOfService: true,
    awaitsFirstRead: false,
  };
  expect(asJson(toVerdictResponse(withInternalFields(verdictWith(finding))))).toStrictEqual(
    responseWith({ ...common, many: 'OSDs are down', lost: ['a'], isAbsent: true, isPending: false }),
  );
});

test('the optional fields of a finding are omitted', () => {
  expect(asJson(toVerdictResponse(verdictWith({ ...required, subject: thingOf('osd', '5') })))).toStrictEqual(
    responseWith(required),
  );
});

test('the result of a preflight has the documented fields, and no others', () => {
  const fault = { text: 'Ceph has no quorum', check: 'CephQuorumLost', thing: 'ceph.a' } as const;
  const result = {
    member: 'abydos',
    answer: 'no',
    reasons: [{ when: 'then', isUnknown: false, ...fault, remedy: 'bring back mon.b' }],
    conditions: [{ kind: 'instances', text: '1 instance can move to orilla' }],
    notes: [{ text: 'OVN is not checked' }, fault],
    units: [{ thing: 'osd.1', works: true }],
    moves: [{ instance: 'infra/dns1', to: ['orilla'] }],
    stops: ['infra/frr1'],
    unrequestedStops: ['instance.web.www1'],
    identity: {
      isSimulated: false,
      server: 'lxd',
      macAddresses: expect.not.arrayContaining(['00:00:00:00:00:00']),
      certificate: 'ab12',
      cephFsid: '05263375',
      osds: [{ id: 1, host: 'abydos', address: '192.0.2.1' }],
    },
  } as const;
  expect(toPreflightResponse(withInternalFields(result))).toStrictEqual(result);
});
