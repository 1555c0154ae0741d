import { instances } from '../../../src/demo/rack.ts';
import { findScenario } from '../../../src/demo/scenarios/index.ts';
import type { RackState } from '../../../src/demo/state.ts';
import type { LabelSet } from '../shipped.ts';
import { deliver, keyOf, type Message, type Post, type Routing } from './alertmanager.ts';
import { evaluate, type Timeline } from './prometheus.ts';
import { STEP_SECONDS } from './promtool.ts';
import { type Recording, record, type Script, timeOfScrape } from './recording.ts';

/** The worst case: Prometheus evaluates a scrape just before the next one. */
const timeOfEvaluation = (step: number): number => timeOfScrape(step) + STEP_SECONDS - 1;

/** Prometheus repeats the end of an alert at every fifth evaluation, for 15 minutes. */
function toPosts(timeline: Timeline): readonly Post[] {
  const posts: Post[] = [];
  const known = new Map<string, { labels: LabelSet; lastStep: number }>();
  for (const [step, firing] of timeline.entries()) {
    const at = timeOfEvaluation(step);
    for (const labels of firing) {
      if (known.get(keyOf(labels))?.lastStep !== step - 1) posts.push({ at, labels, isFiring: true });
      known.set(keyOf(labels), { labels, lastStep: step });
    }
    for (const { labels, lastStep } of known.values())
      if ((step - lastStep) % 5 === 1 && step - lastStep <= 60) posts.push({ at, labels, isFiring: false });
  }
  return posts;
}

export const messagesOf = (timeline: Timeline, routing?: Routing): readonly Message[] =>
  deliver(toPosts(timeline), timeOfEvaluation(timeline.length), routing);

/** From the faults to the messages. Each further script is another process of rackwatch, with the same end. */
export async function play(script: Script, ...others: readonly Script[]) {
  const recording = await record(script);
  const recordings = [recording];
  for (const other of others) recordings.push(await record(other));
  const timeline = evaluate(recordings);
  return { recording, timeline, messages: messagesOf(timeline) };
}

/** `critical server.langara` or `warning CephOsdDown`. An end is `resolved` after a repair, or has its reason, or is `ended`. */
export function describeMessage({ news: [news], resolved: [resolved] }: Message): string {
  const { alertname, end_reason = 'ended', outage, severity } = news ?? resolved ?? {};
  const end = end_reason === 'repaired' ? 'resolved' : end_reason.replace(/ until .*/, '');
  return `${news ? severity : end} ${outage ?? alertname}`;
}

/** The changes of the red cards, for the message of a failed test. */
export function describePage({ scrapes }: Recording): string {
  const page = scrapes.map(({ at, cards }) => ({ at, text: cards.map(({ title }) => title).join(' | ') }));
  const changes = page.filter(({ text }, index) => text !== (page[index - 1]?.text ?? ''));
  return changes.map(({ at, text }) => `page ${at}: ${text}`).join('\n');
}

export const sentTo = (receiver: string, messages: readonly Message[]): readonly Message[] =>
  messages.filter((message) => message.receiver === receiver);

type Act = (state: RackState) => void;

export const cause = (scenario: string) => findScenario(scenario).steps[0]?.act as Act;
export const repair = (scenario: string) => findScenario(scenario).steps.at(-1)?.act as Act;

const instanceOf = (key: string) => instances.find((instance) => instance.key === key) as (typeof instances)[number];

export const crash =
  (key: string): Act =>
  (state) =>
    state.stop(instanceOf(key), { hasCrashed: true });
export const stop =
  (key: string): Act =>
  (state) =>
    state.stop(instanceOf(key));
export const start =
  (key: string): Act =>
  (state) =>
    state.start(instanceOf(key));
