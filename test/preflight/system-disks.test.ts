import { expect, test } from 'vitest';
import { createLimits } from '../../src/checks/framework/limits.ts';
import { WRITABLE_DISK } from '../../src/sources/node/facts.ts';
import { disk, host } from '../sources/node/hosts.ts';
import { ask, lxd, texts } from './asking.ts';

const node = (target: string, more: object = {}) => ({ target, facts: host({ hostFilesystems: [disk(more)] }) });
const withNodes = (...nodes: readonly object[]) => ({ lxd: lxd(), node: nodes }) as Parameters<typeof ask>[0];

test.each([
  [0.9, "c's system disk (/) is 100 % full"],
  [0.9999, "c's system disk (/) has no room for the database"],
])('with the threshold %s, a full database disk is one reason against any reboot', (threshold, reason) => {
  const observed = withNodes(node('a'), node('b'), node('c', { sizeBytes: 100e9, availableBytes: 30e6 }));
  const limits = createLimits({ HostDiskNearlyFull: threshold });
  expect(texts(ask(observed, 'a', { limits }))).toEqual(['no', reason]);
});

test.each([{}, { HostDiskReadOnly: false as const }])(
  'with the limits %j, a database disk that has become read-only is one reason against any reboot',
  (settings) => {
    const observed = withNodes(node('a'), node('b'), node('c', { isReadOnly: true }));
    const answer = ask(observed, 'a', {
      limits: createLimits(settings),
      hasSeen: ({ kind }) => kind === WRITABLE_DISK,
    });
    expect(texts(answer)).toEqual(['no', "c's system disk (/) has become read-only"]);
  },
);

test('a disk that node_exporter has only ever seen as read-only does not prevent a reboot', () => {
  expect(texts(ask(withNodes(node('a'), node('b'), node('c', { isReadOnly: true }))))).toEqual(['yes']);
});

test.each([
  [[node('a'), node('b'), node('c')], []],
  [[], ['a, b, c are not verified: rackwatch reads no node_exporter there']],
  [
    [node('a'), { ...node('b'), up: false }, node('c', { mountpoint: '/srv' })],
    [
      'b are not verified: node_exporter does not answer',
      'c are not verified: node_exporter does not report all file systems',
    ],
  ],
])('notes name the system disks that were not read (%#)', (nodes, expected) => {
  const { answer, notes } = ask(withNodes(...nodes));
  const ofDisks = notes.map(({ text }) => text).filter((text) => text.startsWith('the system disks'));
  expect([answer, ofDisks]).toEqual(['yes', expected.map((text) => `the system disks of ${text}`)]);
});
