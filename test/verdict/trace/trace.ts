import { expect, onTestFinished } from 'vitest';
import type { Emit } from '../../../src/engine/metric.ts';
import { emitAlerts } from '../../../src/telemetry/alert-metrics.ts';
import type { Evaluator } from '../../../src/verdict/evaluator.ts';

/*
 * A trace records when each alert and outage changes, and why. It only reads the metrics on which the rules act, so it
 * doesn't depend on the structure of src/verdict. Review a changed trace, and then accept it with `--update`.
 */

type Labels = Readonly<Record<string, string>>;

export interface Sample {
  readonly family: string;
  readonly labels: Labels;
  readonly value: number;
}

interface Entry {
  /** Such as `alert InstanceDown`. */
  readonly topic: string;
  /** Tells the series of a topic apart. */
  readonly id: string;
  readonly name: string;
  readonly state: string;
}

const withoutTime = (reason: string): string => reason.replace(/ until .*/, '') || 'no reason';

function describeSeries({ family, labels }: Sample): Entry | undefined {
  const { alert, end_reason = '', explained_by, until, ...rest } = labels;
  const { away: _away, since: _since, sources: _sources, ...identity } = rest;
  const [topic, state] =
    {
      rackwatch_alert: ['alert', explained_by ? `explained by ${explained_by}` : 'exposed'],
      rackwatch_alert_ended_info: ['alert', `ended, ${withoutTime(end_reason)}`],
      rackwatch_alert_explained_info: ['rule', 'explained'],
      rackwatch_alert_accepted_info: ['acceptance', 'silenced'],
      rackwatch_alert_last_seen_timestamp_seconds: ['period', until ? 'ended' : 'open'],
    }[family] ?? [];
  if (!topic || !state) return undefined;
  const id = JSON.stringify(
    Object.entries(identity)
      .filter(([, value]) => value !== '')
      .toSorted(),
  );
  return { topic: `${topic} ${alert}`, id, name: labels['name'] || labels['member'] || '', state };
}

function describeSample(sample: Sample): Entry | undefined {
  const { family, labels, value } = sample;
  if (family === 'rackwatch_replica_rank')
    return { topic: 'rackwatch', id: '', name: '', state: value === 0 ? 'starting' : 'ready' };
  if (family !== 'rackwatch_outage_info') return describeSeries(sample);
  const { end_reason = '', outage, title, until, urgency } = labels;
  const phase = until ? `ended, ${withoutTime(end_reason)}` : urgency;
  return { topic: `outage ${outage}`, id: '', name: '', state: `${phase}: ${title}` };
}

export const parseSamples = (page: string): readonly Sample[] =>
  [...page.matchAll(/^(rackwatch_(?:alert|outage|replica)\w*)\{(.*)\} (\S+)$/gm)].map(
    ([, family = '', text = '', value]) => ({
      family,
      labels: Object.fromEntries(
        [...text.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)].map(([, name, label]) => [name, label]),
      ),
      value: Number(value),
    }),
  );

/** What a scrape would get now. */
export function scrapeAlerts(evaluator: Evaluator): readonly Sample[] {
  const samples: Sample[] = [];
  const emit: Emit = ({ name }, labels, value) => void samples.push({ family: name, labels: { ...labels }, value });
  emitAlerts(emit, evaluator.reportAlerts(['lxd']) ?? expect.unreachable());
  return samples;
}

export class Trace {
  readonly lines: string[] = [];
  #entries = new Map<string, Entry>();

  /** Adds one line for each topic and new state. Several series are only counted. */
  add(second: number, samples: readonly Sample[]): void {
    const entries = new Map(
      samples.flatMap((sample) => describeSample(sample) ?? []).map((entry) => [entry.topic + entry.id, entry]),
    );
    const changed = [...entries].filter(([key, { state }]) => this.#entries.get(key)?.state !== state);
    const gone = [...this.#entries].filter(([key]) => !entries.has(key));
    const changes = [...changed.map(([, entry]) => entry), ...gone.map(([, entry]) => ({ ...entry, state: 'gone' }))];
    const lines = [...Map.groupBy(changes, ({ state, topic }) => topic + state).values()].map((group) => {
      const { name, state, topic } = group[0] as Entry;
      const subject = [topic, group.length > 1 ? `×${group.length}` : name].filter(Boolean).join(' ');
      // The demo listens on other ports in each run.
      return `${second} ${subject}: ${state}`.replaceAll(/(127\.0\.0\.1):\d+/g, '$1');
    });
    this.lines.push(...lines.toSorted());
    this.#entries = entries;
  }

  toString(): string {
    return this.lines.join('\n');
  }
}

/** Returns a trace that is compared with its snapshot at the end of the test. */
export function checkedTrace(): Trace {
  const trace = new Trace();
  onTestFinished(({ expect: expectInTest }) => expectInTest(`\n${trace}\n`).toMatchSnapshot());
  return trace;
}
