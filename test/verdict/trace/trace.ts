import { expect, onTestFinished } from 'vitest';
import { faultsByName } from '../../../src/checks/index.ts';
import type { Emit } from '../../../src/engine/metric.ts';
import { emitAlerts } from '../../../src/telemetry/alert-metrics.ts';
import { labelNamesOf } from '../../../src/verdict/alerts/series.ts';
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

const labelsIn = (samples: readonly Sample[], name: string) =>
  samples.filter(({ family }) => family === name).map(({ labels }) => labels);

export const isStarting = (samples: readonly Sample[]): boolean =>
  labelsIn(samples, 'rackwatch_alerts_timestamp_seconds').length === 0;

/** The labels of each firing alert, together with its texts. */
export function listFiring(samples: readonly Sample[]): readonly Labels[] {
  const texts = new Map(
    labelsIn(samples, 'rackwatch_alert_text_local_seconds').map((text) => [text['alert_id'], text]),
  );
  const firing = labelsIn(samples, 'rackwatch_alert_firing_timestamp_seconds');
  return firing.map((labels) => ({ ...labels, ...texts.get(labels['alert_id']) }));
}

function describeAlert(alert: string, labels: Labels, state: string): Entry {
  const id = labelNamesOf(faultsByName.get(alert) ?? expect.unreachable()).map((name) => labels[name]);
  return { topic: `alert ${alert}`, id: id.join(), name: labels['name'] || labels['member'] || '', state };
}

function describeOutage({ end_reason = '', outage, title, until, urgency }: Labels): Entry {
  const phase = until ? `ended, ${withoutTime(end_reason)}` : urgency;
  return { topic: `outage ${outage}`, id: '', name: '', state: `${phase}: ${title}` };
}

const describeScrape = (samples: readonly Sample[]): readonly Entry[] => [
  { topic: 'rackwatch', id: '', name: '', state: isStarting(samples) ? 'starting' : 'ready' },
  ...labelsIn(samples, 'rackwatch_alert').map(({ alert = '', explained_by, phase = '', ...labels }) =>
    describeAlert(alert, labels, explained_by && phase === 'pending' ? `explained by ${explained_by}` : phase),
  ),
  ...listFiring(samples)
    .filter(({ last_seen, outage }) => last_seen && !outage)
    .map(({ alertname = '', end_reason = '', ...labels }) =>
      describeAlert(alertname, labels, `ended, ${withoutTime(end_reason)}`),
    ),
  ...labelsIn(samples, 'rackwatch_outage_info').map(describeOutage),
];

export const parseSamples = (page: string): readonly Sample[] =>
  [...page.matchAll(/^(rackwatch_(?:alert|outage)\w*)\{(.*)\} (\S+)$/gm)].map(([, family = '', text = '', value]) => ({
    family,
    labels: Object.fromEntries(
      [...text.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)].map(([, name, label]) => [name, label]),
    ),
    value: Number(value),
  }));

/** What a scrape would get now. */
export function scrapeAlerts(evaluator: Evaluator): readonly Sample[] {
  const samples: Sample[] = [];
  const emit: Emit = ({ name }, labels, value) => void samples.push({ family: name, labels: { ...labels }, value });
  emitAlerts(emit, evaluator.reportAlerts(['lxd']) ?? expect.unreachable(), { links: {}, startedAtMs: 0 });
  return samples;
}

export class Trace {
  readonly lines: string[] = [];
  #entries = new Map<string, Entry>();

  /** Adds one line for each topic and new state. Several series are only counted. */
  add(second: number, samples: readonly Sample[]): void {
    const entries = new Map(describeScrape(samples).map((entry) => [entry.topic + entry.id, entry]));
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
