import { describe, expect, test } from 'vitest';
import { eventsOfChange } from '../../../src/demo/lxd/instance-events.ts';
import { type DemoInstance, instances } from '../../../src/demo/rack.ts';
import type { RackState } from '../../../src/demo/state.ts';
import { casesOf, type RecordedEvent, releases } from '../../verdict/instances/recordings.ts';

/** Servers repeat events, and send them in any order. */
const kindsOf = (events: readonly Pick<RecordedEvent, 'metadata'>[] = []) =>
  new Set(
    events
      .filter(({ metadata }) => metadata.description !== 'Updating instance types')
      .map(({ metadata: { action, description, requestor, status } }) =>
        action ? `${action} by ${requestor?.protocol}` : `${description} ${status}`,
      ),
  );
const actionsOf = (events: readonly Pick<RecordedEvent, 'metadata'>[] = []) =>
  new Set(events.map(({ metadata }) => metadata.action).filter((action) => action?.startsWith('instance-')));

const running = { location: 'abydos', running: true, since: 0 };
const stopped = { ...running, running: false };

describe.each([
  ['lxd', '5.21'],
  ['incus', '7.0'],
])('the demo sends the events of %s %s', (server, version) => {
  const cases = casesOf(releases.find((release) => release.startsWith(`${server}-${version}`)) as string);
  const state = { server, isEvacuated: () => false } as unknown as RackState;
  const instance = instances[0] as DemoInstance;

  test.each([
    ['crash', running, { ...stopped, hasCrashed: true }],
    ['stop', running, stopped],
    ['start', stopped, running],
  ])('%s', (name, before, after) => {
    expect(kindsOf(eventsOfChange(instance, before, after, state))).toEqual(kindsOf(cases[name]?.events));
  });

  test('a move in an evacuation', () => {
    const events = eventsOfChange(instance, running, { ...running, location: 'orilla' }, state);
    expect(actionsOf(events)).toEqual(actionsOf(cases['evacuate']?.events));
  });
});
