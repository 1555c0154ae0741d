import type { Renames } from '../../archive/renames.ts';
import type { FactsView } from '../../engine/insight.ts';
import type { SystemEvent } from '../../model/events/event.ts';
import { instancesByName } from '../../model/instances/index-of-instances.ts';
import { instanceThing } from '../../model/things-of-facts.ts';

/** Shows the events of a renamed instance under its present name. */
export const followEventRenames = (
  events: readonly SystemEvent[],
  facts: FactsView,
  renames: Renames,
): readonly SystemEvent[] =>
  events.map((event) => {
    if (event.thing.kind !== 'instance') return event;
    const name = renames.follow(event.name, event.atMs);
    const instance = name === event.name ? undefined : instancesByName(facts).get(name);
    return instance ? { ...event, name, thing: instanceThing(instance) } : event;
  });
