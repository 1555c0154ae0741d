import type { Reading } from './alertmanager.ts';
import type { Integration } from './integrations.ts';

/** Longer than the shipped `group_interval`, after which Alertmanager sends the recovery. */
export const DELIVERY_TIMEOUT_MS = 6 * 60_000;

/** Time for a busy Alertmanager to start a notification that is due. */
const MARGIN_MS = 3000;

/** A line of the output. All marks but `–` are final. */
interface Result {
  readonly mark: '✓' | '✗' | '?' | '–';
  readonly text: string;
}

/** One proof for each counter that the test changes: that of a receiver, or else that of a type of integration. */
export function createProofs(tested: readonly Integration[], all: readonly Integration[], before: Reading) {
  const isPerReceiver = before.counters.some(({ receiver }) => receiver !== undefined);
  const keyOf = ({ receiver, type }: Integration) => (isPerReceiver ? `${type} ${receiver}` : type);
  return [...new Set(tested.map(keyOf))].map((key) => {
    const usesCounter = (integration: Integration) => keyOf(integration) === key;
    return new Proof(tested.filter(usesCounter), all.filter(usesCounter), before);
  });
}

function count({ counters }: Reading, integrations: readonly Integration[]) {
  const own = counters.filter(({ receiver, type }) =>
    integrations.some((other) => other.type === type && (receiver ?? other.receiver) === other.receiver),
  );
  const sum = (wanted: string) => own.reduce((total, { name, value }) => total + (name === wanted ? value : 0), 0);
  const [refused, lost] = [sum('notification_requests_failed'), sum('notifications_failed')];
  const accepted = sum('notification_requests') - refused;
  // Alertmanager retries a refused request, until it gives the notification up as lost.
  return { accepted, refused, lost, open: sum('notifications') - accepted - lost };
}

/**
 * Decides whether the test has arrived. If other alerts use the same counter, its rise proves nothing. The proof is
 * then that the test was due, and that every notification since its start was accepted.
 */
export class Proof {
  readonly name: string;
  readonly #tested: readonly Integration[];
  readonly #counted: readonly Integration[];
  readonly #before: ReturnType<typeof count>;
  /** Receivers of this counter that have had other alerts. */
  readonly #rivals = new Set<string>();
  readonly #notes = new Set<string>();
  #wasComplete = false;

  /** @param counted all integrations that share the counter */
  constructor(tested: readonly Integration[], counted: readonly Integration[], before: Reading) {
    this.name = `${[...new Set(tested.map(({ receiver }) => receiver))].join(', ')}: ${tested[0]?.type}`;
    this.#tested = tested;
    this.#counted = counted;
    this.#before = count(before, tested);
    this.#addRivals(before);
  }

  judge(reading: Reading, elapsedMs: number): Result | undefined {
    this.#addRivals(reading);
    const [now, before] = [count(reading, this.#tested), this.#before];
    const after = `after ${Math.round(elapsedMs / 1000)} s`;
    const hasRisen = now.accepted - before.accepted >= this.#tested.length;
    const isShared = this.#rivals.size > 0;
    const reasonToSkip = this.#tested.find((integration) => integration.reasonToSkip)?.reasonToSkip;
    if (reading.isSuppressed) return { mark: '✗', text: `not sent: the test is muted ${after}` };
    if (now.lost > before.lost) return this.#describeLoss(after);
    const dueMs = Math.max(...this.#tested.map((one) => (isShared ? one.maxDelayMs + MARGIN_MS : one.minDelayMs)));
    const isComplete = hasRisen && elapsedMs >= dueMs && now.open <= (isShared ? 0 : before.open);
    // Alertmanager counts a request a moment before it counts the failure, so one reading is not enough.
    const isConfirmed = isComplete && this.#wasComplete;
    this.#wasComplete = isComplete;
    if (isConfirmed)
      return isShared && reasonToSkip ? this.#notProved(reasonToSkip) : { mark: '✓', text: `accepted ${after}` };
    if (elapsedMs >= DELIVERY_TIMEOUT_MS)
      return this.#giveUp(dueMs, hasRisen ? 'a notification has no result' : reasonToSkip);
    if (now.refused > before.refused)
      return this.#noteOnce('has a failed request (Alertmanager logs the reason and retries)');
    return isShared
      ? this.#noteOnce(`also counts other alerts, so the proof takes ${Math.round(dueMs / 1000)} s`)
      : undefined;
  }

  #describeLoss(after: string): Result {
    if (this.#rivals.size > 0) return this.#notProved('a notification has failed');
    const which = this.#tested.length > 1 ? ' by at least one of them' : '';
    return { mark: '✗', text: `not accepted${which} ${after} (Alertmanager logs the reason)` };
  }

  /** @param doubt why the test may have arrived, or may arrive later */
  #giveUp(dueMs: number, doubt: string | undefined): Result {
    if (dueMs > DELIVERY_TIMEOUT_MS)
      return this.#notProved(`its route can wait for ${Math.round(dueMs / 60_000)} minutes`);
    return doubt ? this.#notProved(doubt) : { mark: '✗', text: `not accepted after ${DELIVERY_TIMEOUT_MS / 1000} s` };
  }

  #addRivals({ busyReceivers }: Reading): void {
    for (const { receiver } of this.#counted) if (busyReceivers.includes(receiver)) this.#rivals.add(receiver);
  }

  #noteOnce(text: string): Result | undefined {
    if (this.#notes.has(text)) return undefined;
    this.#notes.add(text);
    return { mark: '–', text };
  }

  #notProved(reason: string): Result {
    const rivals =
      this.#rivals.size > 0 ? `, and the counter includes other alerts to ${[...this.#rivals].join(', ')}` : '';
    return { mark: '?', text: `not proved: ${reason}${rivals}. Check the receiver and the log of Alertmanager.` };
  }
}
