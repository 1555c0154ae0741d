import { expect, test } from 'vitest';
import { ask, instance, lxd, member, pinned, texts } from './asking.ts';

const isEphemeral = true;

test.each([instance, pinned])(
  'an ephemeral instance neither moves nor stops, and prevents the reboot (%#)',
  (create) => {
    const observed = { lxd: lxd({ instances: [create('job', 'a', { isEphemeral }), instance('www', 'a')] }) };
    expect(texts(ask(observed))).toEqual(['no', 'the evacuation would delete the ephemeral instance p/job']);
    expect(ask(observed)).toMatchObject({ moves: [{ instance: 'p/www' }], stops: [] });
    expect(texts(ask(observed, 'b'))).toEqual(['yes']);
  },
);

test('an ephemeral instance that was not started is no reason', () => {
  const instances = [instance('job', 'a', { isEphemeral, state: 'stopped', lastPowerRunning: false })];
  expect(texts(ask({ lxd: lxd({ instances }) }))).toEqual(['yes']);
});

test('a single server gets a warning instead', () => {
  const result = ask({ lxd: lxd({ members: [member('a')], instances: [instance('job', 'a', { isEphemeral })] }) });
  expect(result).toMatchObject({ answer: 'yes', stops: [] });
  expect(result.notes[0]?.text).toBe('the reboot deletes the ephemeral instance p/job');
});

test('lists the stops on all members that no user has requested', () => {
  const stopped = (name: string, more: object) =>
    instance(name, 'b', { state: 'stopped', lastPowerRunning: false, ...more });
  const instances = [
    stopped('crashed', { stopReason: 'itself' }),
    stopped('restored', { stopReason: 'maintenance' }),
    stopped('retired', { autostart: true }),
  ];
  expect(ask({ lxd: lxd({ instances }) }).unrequestedStops).toEqual(['instance.p.crashed', 'instance.p.restored']);
});
