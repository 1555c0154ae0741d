import { randomUUID } from 'node:crypto';
import type { Placement } from '../placements.ts';
import type { DemoInstance } from '../rack.ts';
import type { RackState } from '../state.ts';
import { urlOf } from './request.ts';

interface EventBody {
  readonly type: 'lifecycle' | 'operation';
  readonly location: string;
  readonly metadata: object;
}

const user = { username: 'root', protocol: 'unix', address: '@' };
const otherMember = { username: '', protocol: 'cluster', address: '' };

/** The events with which an instance stops, moves or starts. */
export function eventsOfChange(
  instance: DemoInstance,
  before: Placement,
  after: Placement,
  state: RackState,
): readonly EventBody[] {
  const events: EventBody[] = [];
  const source = urlOf('instances', instance.name, instance.project);
  const announce = (action: string, location: string, more = {}) =>
    events.push({ type: 'lifecycle', location, metadata: { action, source, ...more } });
  const request = (description: string, action: string, location: string) => {
    const operation = { id: randomUUID(), class: 'task', description, location, resources: { instances: [source] } };
    const report = (status: string, status_code: number) =>
      events.push({ type: 'operation', location, metadata: { ...operation, status, status_code } });
    report('Pending', 105);
    report('Running', 103);
    announce(action, location, { requestor: (before.origin ?? after.origin) ? otherMember : user });
    report('Success', 200);
  };
  const hasMoved = before.location !== after.location;
  if (before.running && (hasMoved || !after.running)) {
    const isRequested = !after.hasCrashed && !state.isEvacuated(before.location);
    if (isRequested) request('Stopping instance', 'instance-shutdown', before.location);
    else announce('instance-shutdown', before.location);
  }
  if (hasMoved) request('Migrating instance', 'instance-migrated', after.location);
  if (after.running && (hasMoved || !before.running)) request('Starting instance', 'instance-started', after.location);
  return events;
}
