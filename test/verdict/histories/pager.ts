import { faultsByName } from '../../../src/checks/index.ts';
import { isStarting, listFiring, type Sample } from '../trace/trace.ts';

export interface Message {
  /** That of the outage, or the name and the instance of an alert. */
  readonly id: string;
  readonly text: string;
  /** Set in a closing message. */
  readonly reason?: string;
}

function readFiring(samples: readonly Sample[]): readonly Message[] {
  return listFiring(samples).flatMap(
    ({ alertname = '', description, end_reason = '', member, name, outage, summary }) => {
      const { severity } = faultsByName.get(alertname)?.alert ?? {};
      const id = outage ?? `${alertname} ${name ?? member ?? ''}`;
      const text = outage ? `${summary}. ${description}` : id;
      return severity === 'none' || severity === 'info' ? [] : { id, text, reason: end_reason };
    },
  );
}

/** Turns scrapes into messages, as the rules and Alertmanager do. The stories in test/alerts/messages run the real rules. */
export class Pager {
  #firing = new Map<string, Message>();

  /** The notifications that have not been closed. */
  get open(): readonly Message[] {
    return [...this.#firing.values()];
  }

  /** @returns the messages that this scrape sends */
  scrape(samples: readonly Sample[]): readonly Message[] {
    if (isStarting(samples)) return [];
    const before = this.#firing;
    this.#firing = new Map(readFiring(samples).map((message) => [message.id, message]));
    const closed = [...before.values()].filter(({ id }) => !this.#firing.has(id));
    return [...closed, ...this.open.filter(({ id }) => !before.has(id)).map(({ id, text }) => ({ id, text }))];
  }
}
