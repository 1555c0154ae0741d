import type { Instance } from '../../../src/protocols/lxd/api.ts';
import { decodeEvent } from '../../../src/protocols/lxd/events/event.ts';
import { Journal } from '../../../src/protocols/lxd/events/journal.ts';
import { readInstanceFacts } from '../../../src/sources/lxd/collectors/instance-facts.ts';
import { readStopRequests } from '../../../src/sources/lxd/collectors/instances.ts';
import { observe } from '../events/observing.ts';
import { lxd } from '../small-cluster.ts';
import type { RecordedEvent } from './recordings.ts';

/** A `serve` that receives recorded events. Its clock starts at the given one. */
export function replay({ timestamp }: RecordedEvent) {
  const serving = observe(Date.parse(timestamp));
  let journal = new Journal();
  return {
    send(events: readonly object[]) {
      for (const event of events.map((one) => decodeEvent(JSON.stringify(one)))) if (event) journal.add(event);
    },
    read(listed: readonly object[], minutes = 1, more = {}) {
      const { changes, failures, stops } = journal;
      const instances = listed.map((one) => {
        const facts = readInstanceFacts({ ...(one as Instance), location: 'a' }, '', () => undefined, 'lxd');
        return { ...facts, ...readStopRequests(stops, facts, Date.parse(timestamp)) };
      });
      const facts = {
        instances,
        changes,
        failedOperations: failures,
        stops: [...stops.open.values()],
        restarts: stops.restarts,
      };
      return serving.read(lxd({ ...facts, ...more }), minutes);
    },
    async restart() {
      await serving.restart();
      journal = new Journal();
    },
  };
}
