import { test } from 'vitest';
import { checkHistories, checkHistory, type TimedStep } from '../../verdict/histories/history.ts';

test('generated histories on one server', () => checkHistories(false, 8));

test('generated histories on a cluster', () => checkHistories(true, 8));

// biome-ignore format: one history per entry
test.each<[string, boolean, TimedStep[]]>([
  ['the only server dies a minute after a crash', false, [['web crashes', 1], ['a dies', 14]]],
  ['the only server dies a minute after its service', false, [['the port closes', 1], ['a dies', 14]]],
  ['the only server dies just after a crash', false, [['web crashes', 0.5], ['a dies', 14]]],
  ['an outage outlasts the acceptance of its other instance', true, [['git crashes', 0.25], ['web crashes', 0.5], ['fault 0 is accepted with the button', 7], ['a dies', 0.25], ['git is started', 4]]],
  ['a crash after a backup lasts for days', false, [['app crashes after its backup', 7], ['three days pass', 1], ['rackwatch is away for 240 s', 7], ['app is deleted', 7]]],
  ['a fan stays away for days', true, [['the fan disappears', 14], ['three days pass', 1], ['rackwatch is away for 15 s', 7], ['three days pass', 1], ['the fan was removed on purpose', 7]]],
  ['a fan is still away after its acceptance', false, [['the fan disappears', 1], ['fault 0 is accepted for 20 minutes', 1], ['three days pass', 14]]],
  ['a crash and a lost fan outlast unreadable files', false, [['app crashes', 7], ['the fan disappears', 14], ['rackwatch starts without access to its files', 14], ['rackwatch starts without its state file', 14]]],
])('%s', (_, isCluster, steps) => checkHistory(isCluster, steps));
