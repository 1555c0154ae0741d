import { describe, expect, test } from 'vitest';
import { knownInstances } from '../../../src/model/instances/index-of-instances.ts';
import { hasFailed, isIdle } from '../../../src/model/instances/instances.ts';
import { decodeEvent } from '../../../src/protocols/lxd/events/event.ts';
import { Journal } from '../../../src/protocols/lxd/events/journal.ts';
import { casesOf, type RecordedCase, type RecordedEvent, type RecordedState, releases } from './recordings.ts';
import { replay } from './replay.ts';

const WELL = 'All is well.';
const ENDED = 'Broken: web/c1 has stopped by itself.';
const autostart = { 'boot.autostart': 'true' };

const listed = ({ config, last_used_at, status }: RecordedState, more = {}) => [
  { project: 'web', name: 'c1', type: 'container', status, last_used_at, expanded_config: { ...config, ...more } },
];

const LONG_AGO = '2026-01-01T00:00:00Z';

const withoutRequestor = (event: RecordedEvent) => ({
  ...event,
  metadata: { ...event.metadata, requestor: undefined },
});

test('each supported release has its recording', () => {
  expect(releases.map((name) => /^\w+-\d+\.\d+/.exec(name)?.[0])).toEqual([
    'incus-6.0',
    'incus-7.0',
    'lxd-5.0',
    'lxd-5.21',
    'lxd-6.9',
  ]);
});

describe.each(releases)('%s', (release) => {
  const cases = casesOf(release);

  function play(name: string, change: (event: RecordedEvent) => object = (event) => event) {
    const recorded = cases[name] as RecordedCase;
    const serve = replay(recorded.events.at(-1) as RecordedEvent);
    serve.read(listed({ ...recorded.before, status: 'Running', last_used_at: LONG_AGO }), 0);
    serve.read(listed(recorded.before), 0);
    serve.send(recorded.events.map(change));
    return { ...recorded, serve };
  }

  test.each([
    ...['crash', 'poweroff', 'crash-after-start'].map((name) => [name, ENDED]),
    ...['stop', 'forced-stop', 'stop-all', 'pause'].map((name) => [name, WELL]),
    ...['start', 'restart', 'forced-restart', 'reboot', 'move', 'restore', 'resume'].map((name) => [name, WELL]),
    ['failed-start', 'Broken: web/c1 is down.'],
  ] as [string, string][])('%s: %s', async (name, sentence) => {
    const { after, serve } = play(name);
    expect(serve.read(listed(after)).verdict.sentence).toBe(sentence);
    await serve.restart();
    const { input, verdict } = serve.read(listed(after), 600);
    expect(verdict.sentence).toBe(sentence);
    // The probes of an idle instance are silent.
    expect(knownInstances(input.facts)?.map(isIdle)).toEqual([sentence === WELL && after.status !== 'Running']);
  });

  test.each(['stop', 'forced-stop', 'stop-all'])('the operation alone shows that %s was requested', (name) => {
    const { after, serve } = play(name, withoutRequestor);
    expect(serve.read(listed(after)).verdict.sentence).toBe(WELL);
  });

  test.each(['stop', 'forced-stop'])('%s is no outage if its events are lost during a reconnect', (name) => {
    const { after, before, events } = cases[name] as RecordedCase;
    const serve = replay(events.at(-1) as RecordedEvent);
    serve.read(listed(before), 0);
    expect(serve.read(listed(after)).verdict.sentence).toBe(WELL);
  });

  test.each(['evacuate', 'restore-member'])(
    'if %s ends after the stop, the instance is down, but has not crashed',
    async (name) => {
      const { before, events } = cases[name] as RecordedCase;
      const stop = events.findIndex(
        ({ metadata }) => metadata.action === 'instance-shutdown' && metadata.source?.includes('/c1'),
      );
      const serve = replay(events[stop] as RecordedEvent);
      serve.send(events.slice(0, stop + 1));
      const stopped = listed({ ...before, status: 'Stopped' }, { 'volatile.last_state.power': 'STOPPED' });
      serve.read(stopped);
      await serve.restart();
      const { input, verdict } = serve.read(stopped);
      expect([verdict.sentence, knownInstances(input.facts)?.some(hasFailed)]).toEqual([
        'Broken: web/c1 is down.',
        false,
      ]);
    },
  );

  test('earlier requests explain no later crash', () => {
    const { after, events } = cases['crash-after-start'] as RecordedCase;
    const serve = replay(events[0] as RecordedEvent);
    for (const name of ['stop', 'restart', 'stop-timeout']) serve.send((cases[name] as RecordedCase).events);
    serve.send(events);
    expect(serve.read(listed({ ...after, last_used_at: LONG_AGO })).verdict.sentence).toBe(ENDED);
  });

  test.each(['crash', 'poweroff'])('%s within the first hour is only an event', (name) => {
    const { after, before, events } = cases[name] as RecordedCase;
    const serve = replay(events.at(-1) as RecordedEvent);
    serve.read(listed(before), 0);
    serve.send(events);
    const result = serve.read(listed(after));
    expect([result.findings, result.events[0]]).toMatchObject([
      [],
      { level: 'info', text: 'The instance has stopped by itself' },
    ]);
  });

  test('only a stop or a deletion ends the expectations of an instance', () => {
    const isRequestedStop = ([, { events }]: [string, RecordedCase]) => {
      const journal = new Journal();
      for (const event of events.map((one) => decodeEvent(JSON.stringify(one)))) if (event) journal.add(event);
      return journal.stops.requestedAt.has('web/c1');
    };
    const names = Object.entries(cases)
      .filter(isRequestedStop)
      .map(([name]) => name);
    // The clients of Incus and LXD 5.0 stop a container for a move.
    const move = /^(incus|lxd-5\.0\.)/.test(release) ? ['move'] : [];
    const stops = ['ephemeral-poweroff', 'forced-delete', 'forced-stop', ...move, 'stop', 'stop-all'];
    expect(names.filter((name) => name !== 'stop-timeout').sort()).toEqual(stops);
  });

  test.each([
    ['crash', true, 'is down'],
    ['failed-start', true, 'is down'],
    ['stop', false, 'is down'],
    ['pause', false, 'was paused, and is frozen'],
  ])('with boot.autostart, %s has a prompt alert: %s', (name, isPrompt, text) => {
    const { after, serve } = play(name);
    const { input, verdict } = serve.read(listed(after, autostart));
    expect(verdict.sentence).toBe(`Broken: web/c1 ${text}.`);
    expect(knownInstances(input.facts)?.map(hasFailed)).toEqual([isPrompt]);
  });

  test('a crash is forgotten if the instance has run while rackwatch did not', async () => {
    const { after, serve } = play('crash');
    serve.read(listed(after));
    await serve.restart();
    expect(serve.read(listed((cases['stop'] as RecordedCase).after)).verdict.state).toBe('ok');
  });

  test('a read in the middle of a reboot finds no fault', () => {
    const { after, serve } = play('poweroff');
    expect(serve.read(listed(after), 1 / 60).verdict.state).toBe('ok');
    expect(serve.read(listed(after), 0.25).verdict.sentence).toBe(ENDED);
  });

  test.each([
    ['reboot', ['ok', 'ok', 'ok', 'broken', 'degraded', 'ok']],
    ['restart', ['ok', 'ok', 'ok', 'ok', 'ok', 'ok']],
  ])('four times a %s', (name, expected) => {
    const { after, events, serve } = play(name);
    const states = [1, 1, 1, 1, 5, 30].map((minutes, round) => {
      const { verdict } = serve.read(listed(after), minutes);
      if (round < 3) serve.send(events);
      return verdict.state;
    });
    expect(states).toEqual(expected);
  });

  test('each change by a user is one event, and no error', () => {
    const { after, serve } = play('changes');
    const { events, unexplainedErrors } = serve.read(listed(after));
    expect(unexplainedErrors).toBe(0);
    expect([...new Set(events.map(({ level, text }) => `${level}: ${text}`))].sort()).toEqual(
      [
        ...['created a forward', 'deleted a forward', 'edited the ACL', 'edited the instance', 'edited the network'],
        ...['edited the profile', 'edited the project', 'edited the storage pool'],
        ...['removed the cluster member', 'renamed the cluster member'],
      ].map((text) => `info: A user has ${text}`),
    );
  });
});
