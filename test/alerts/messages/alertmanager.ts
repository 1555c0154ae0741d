import { parse } from 'yaml';
import { type InhibitRule, isMuted, type LabelSet, matches, readShipped, secondsOf } from '../shipped.ts';

/* A model of the routes, groups, inhibitions and the notification log. real-alertmanager.ts compares it with the program. */

interface Route {
  readonly receiver: string;
  readonly matchers?: readonly string[];
  readonly continue?: boolean;
  readonly group_by: readonly string[];
  readonly group_wait: string;
  readonly group_interval: string;
  readonly routes?: readonly Route[];
}

export interface Routing {
  readonly route: Route;
  readonly inhibit_rules: readonly InhibitRule[];
}

export const shippedRouting: Routing = parse(readShipped('alertmanager.yml'));

/** An alert as Prometheus sends it. The time is in seconds. */
export interface Post {
  readonly at: number;
  readonly labels: LabelSet;
  readonly isFiring: boolean;
}

export interface Message {
  readonly at: number;
  readonly receiver: string;
  readonly firing: readonly LabelSet[];
  readonly resolved: readonly LabelSet[];
  /** The firing alerts that the last message of its group lacked. */
  readonly news: readonly LabelSet[];
}

interface Group {
  readonly route: Route;
  readonly alerts: Map<string, Post>;
  dueAt: number;
}

export const keyOf = ({ end_reason: _, ...labels }: LabelSet): string => JSON.stringify(Object.entries(labels).sort());

function follow({ routes = [], ...own }: Route, labels: LabelSet): readonly Route[] {
  const ends: Route[] = [];
  for (const child of routes) {
    if (!child.matchers?.every((matcher) => matches(matcher, labels))) continue;
    ends.push(...follow({ ...own, ...child, matchers: [...(own.matchers ?? []), ...child.matchers] }, labels));
    if (!child.continue) break;
  }
  return ends.length > 0 ? ends : [own];
}

class Model {
  readonly messages: Message[] = [];
  readonly #routing: Routing;
  readonly #firing = new Map<string, LabelSet>();
  readonly #groups = new Map<string, Group>();
  readonly #log = new Map<string, Message>();

  constructor(routing: Routing) {
    this.#routing = routing;
  }

  receive(post: Post): void {
    const { at, isFiring, labels } = post;
    if (isFiring) this.#firing.set(keyOf(labels), labels);
    else this.#firing.delete(keyOf(labels));
    for (const route of follow(this.#routing.route, labels)) {
      const id = JSON.stringify([route.receiver, route.matchers, route.group_by.map((name) => labels[name])]);
      const group = this.#groups.get(id) ?? { route, alerts: new Map(), dueAt: at + secondsOf(route.group_wait) };
      group.alerts.set(keyOf(labels), post);
      this.#groups.set(id, group);
    }
  }

  flush(at: number): void {
    for (const [id, group] of this.#groups) {
      if (group.dueAt > at) continue;
      group.dueAt = at + secondsOf(group.route.group_interval);
      this.#notify(id, group, at);
      for (const [key, { isFiring }] of group.alerts) if (!isFiring) group.alerts.delete(key);
      if (group.alerts.size === 0) this.#groups.delete(id);
    }
  }

  #notify(id: string, { alerts, route: { receiver } }: Group, at: number): void {
    const sources = [...this.#firing.values()];
    const audible = [...alerts.values()].filter(
      ({ labels }) =>
        !sources.some((source) => source !== labels && isMuted(labels, source, this.#routing.inhibit_rules)),
    );
    const firing = audible.filter(({ isFiring }) => isFiring).map(({ labels }) => labels);
    const resolved = audible.filter(({ isFiring }) => !isFiring).map(({ labels }) => labels);
    const last = this.#log.get(id) ?? { firing: [], resolved: [] };
    const news = without(firing, last.firing);
    const hasEnd = firing.length === 0 ? last.firing.length > 0 : without(resolved, last.resolved).length > 0;
    if (audible.length === 0 || (news.length === 0 && !hasEnd)) return;
    const message = { at, receiver, firing, resolved, news };
    this.#log.set(id, message);
    if (receiver !== 'nobody') this.messages.push(message);
  }
}

const without = (all: readonly LabelSet[], known: readonly LabelSet[]) =>
  all.filter((labels) => !known.some((other) => keyOf(other) === keyOf(labels)));

/** The messages until that second. It has no repetitions, which take hours. */
export function deliver(posts: readonly Post[], until: number, routing = shippedRouting): readonly Message[] {
  const model = new Model(routing);
  for (let at = posts[0]?.at ?? until; at < until; at++) {
    for (const post of posts) if (post.at === at) model.receive(post);
    model.flush(at);
  }
  return model.messages;
}
