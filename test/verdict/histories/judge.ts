import { MINUTE_MS } from '../../../src/engine/units.ts';
import { PUBLIC } from '../../checks/probes/cluster.ts';
import type { Message } from './pager.ts';
import { FAN, instanceNames, SITE, type World } from './world.ts';

/* The judge only knows the simulated truth, what the owner has done, and what the owner sees. */

/** The longest documented way to a notification is that of a requested stop, here with a restart of rackwatch in it. */
const NOTIFIES_AFTER_MS = 12 * MINUTE_MS;

/** The alert about a missing part waits for 15 minutes, and starts again with rackwatch. */
const NOTIFIES_OF_PART_AFTER_MS = 17 * MINUTE_MS;

/** A closing message comes this long after the end at most, if rackwatch restarts in between. */
const CLOSES_AFTER_MS = 10 * MINUTE_MS;

/** One read shows that a thing works. */
const SEEN_AFTER_MS = 30_000;

export interface Silence {
  readonly kind: 'accepted' | 'planned';
  /** The ids of the things, or `everything`. */
  readonly things: readonly string[];
  untilMs: number;
  /** It ends once its things have worked for this time. */
  readonly endsAfterMs?: number;
}

/** What the owner sees after a scrape. */
interface Seen {
  readonly headline: string;
  /** The ids of the things whose faults are on the Overview. */
  readonly shown: readonly string[];
  readonly messages: readonly Message[];
  readonly open: readonly Message[];
}

export class Judge {
  readonly violations: string[] = [];
  /** The fault of the state folder then stands in for those that rackwatch can't know. They must return afterwards. */
  isStateUnreadable = false;
  readonly #world: World;
  readonly #silences = new Set<Silence>();
  /** These times only count while rackwatch runs, and ignore steps of the clock. */
  #elapsedMs = 0;
  readonly #lastDownMs = new Map<string, number>();
  readonly #lastUpMs = new Map<string, number>();
  readonly #lastSilencedMs = new Map<string, number>();
  /** Since when a thing has been down without a notification or a silence. */
  readonly #unreportedSinceMs = new Map<string, number>();
  /** The things that have been on the Overview since they went down. */
  readonly #shown = new Set<string>();

  constructor(world: World) {
    this.#world = world;
  }

  /** An acceptance ends for each thing by itself. */
  addSilence(silence: Silence): void {
    for (const thing of silence.things) this.#silences.add({ ...silence, things: [thing] });
  }

  endPlannedWork(): void {
    for (const silence of this.#silences) if (silence.kind === 'planned') this.#silences.delete(silence);
  }

  noteRestart(): void {
    this.#unreportedSinceMs.set(FAN, this.#elapsedMs);
  }

  observe(seen: Seen, stepMs: number): void {
    this.#elapsedMs += stepMs;
    const down = this.#world.listDown();
    this.#followTruth(down);
    // The cluster needs 20 s to miss a member.
    const lost = down.filter((thing) => !thing.startsWith('server.') && !(thing === FAN && this.#isSilenced(thing)));
    if (lost.length > 0 && seen.headline.startsWith('All is well')) this.#report(`"All is well" without ${lost}`);
    for (const message of seen.messages.filter(({ id }) => !id.startsWith('RackwatchStateNotSaved')))
      if (message.reason === undefined) this.#judgeOpening(message, down);
      else this.#judgeClosing(message, message.reason);
    if (this.isStateUnreadable) {
      if (!seen.shown.includes('program.rackwatch')) this.#report('the unreadable state is not on the Overview');
      for (const thing of this.#world.listThings()) this.#unreportedSinceMs.set(thing, this.#elapsedMs);
      return;
    }
    for (const thing of this.#world.listThings()) {
      this.#judgeLasting(thing, down, seen.open);
      this.#judgeOverview(thing, down, seen.shown);
    }
  }

  /** A lasting fault only leaves the Overview through a repair, an acceptance or its owner's deletion. */
  #judgeOverview(thing: string, down: readonly string[], shown: readonly string[]): void {
    const causes = this.#world.listNeeded(thing).filter((needed) => down.includes(needed));
    if (!down.includes(thing) || this.#isSilenced(thing)) this.#shown.delete(thing);
    else if (shown.includes(thing)) this.#shown.add(thing);
    else if (this.#shown.has(thing) && !causes.some((cause) => shown.includes(cause)))
      this.#report(`${thing} has left the Overview without a repair`);
  }

  #isSilenced(thing: string): boolean {
    return ['accepted', 'planned'].some((kind) => this.#ageOf(this.#lastSilencedMs, `${kind} ${thing}`) === 0);
  }

  #followTruth(down: readonly string[]): void {
    for (const thing of this.#world.listThings())
      (down.includes(thing) ? this.#lastDownMs : this.#lastUpMs).set(thing, this.#elapsedMs);
    for (const silence of this.#silences) {
      const { endsAfterMs = Number.POSITIVE_INFINITY, kind, things, untilMs } = silence;
      const isOver = things.every((thing) => this.#ageOf(this.#lastDownMs, thing) > endsAfterMs + SEEN_AFTER_MS);
      if (isOver) this.#silences.delete(silence);
      // A clock that steps back revives a silence.
      if (untilMs <= this.#world.nowMs) continue;
      for (const thing of this.#world.listThings())
        if (things.some((silenced) => silenced === 'everything' || this.#world.listNeeded(thing).includes(silenced)))
          this.#lastSilencedMs.set(`${kind} ${thing}`, this.#elapsedMs);
    }
  }

  #ageOf(times: ReadonlyMap<string, number>, key: string): number {
    return this.#elapsedMs - (times.get(key) ?? Number.NEGATIVE_INFINITY);
  }

  /** The things that a message is about. Without a name, it is about the silence of the only server. */
  #listSubjects({ id, text }: Message): readonly string[] {
    const words = `${id} ${text}`;
    const server = /^(?:server\.|Member\w+ )(\w)$/.exec(id)?.[1] ?? (/^(target|cluster)/i.test(id) ? 'a' : '');
    if (server) return [`server.${server}`];
    if (words.includes('FAN2')) return [FAN];
    const named = instanceNames.filter((name) => new RegExp(`\\b${name}\\b`).test(words));
    return [...named.map((name) => `instance.p.${name}`), ...(words.includes(PUBLIC) ? [SITE] : [])];
  }

  #judgeOpening(message: Message, down: readonly string[]): void {
    if (!this.#listSubjects(message).some((thing) => down.includes(thing)))
      this.#report(`a notification without a fault: ${message.id}: ${message.text}`);
  }

  #judgeClosing(message: Message, reason: string): void {
    const subjects = this.#listSubjects(message);
    const wasRecently = (times: ReadonlyMap<string, number>, prefix = '') =>
      subjects.some((thing) => this.#ageOf(times, prefix + thing) <= CLOSES_AFTER_MS);
    const isTrue = /^accepted/i.test(reason)
      ? wasRecently(this.#lastSilencedMs, 'accepted ')
      : /planned/i.test(reason)
        ? wasRecently(this.#lastSilencedMs, 'planned ')
        : !/^repaired/i.test(reason) || wasRecently(this.#lastUpMs);
    if (!isTrue) this.#report(`a false reason, "${reason}": ${message.id}: ${message.text}`);
  }

  /** The notification of a thing that it needs is enough, while that is down too. */
  #judgeLasting(thing: string, down: readonly string[], open: readonly Message[]): void {
    const causes = this.#world.listNeeded(thing).filter((needed) => down.includes(needed));
    // A fault that begins while no server answers is a part of that outage.
    if (thing === FAN && this.#world.members.length === 1 && down.includes('server.a')) causes.push('server.a');
    const isReported = open.some((message) => this.#listSubjects(message).some((subject) => causes.includes(subject)));
    const limitMs = thing === FAN ? NOTIFIES_OF_PART_AFTER_MS : NOTIFIES_AFTER_MS;
    if (!down.includes(thing) || isReported || this.#isSilenced(thing))
      this.#unreportedSinceMs.set(thing, this.#elapsedMs);
    else if (this.#ageOf(this.#unreportedSinceMs, thing) > limitMs) this.#report(`no notification for ${thing}`);
  }

  #report(violation: string): void {
    if (!this.violations.includes(violation)) this.violations.push(violation);
  }
}
