import type { DatedFinding } from '../../../src/checks/framework/finding.ts';
import type { Scenario } from '../../../src/demo/scenario.ts';
import type { ActiveAlert } from '../../../src/verdict/alerts/lifecycle.ts';
import { type AlertTexts, prepareTexts } from '../../../src/verdict/alerts/texts.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { reportAlertsOf, type WatchedDemo } from '../../support/scenarios/watched-demo.ts';
import type { LabelSet } from '../shipped.ts';
import { record } from './recording.ts';

export interface Outcome {
  /** `/metrics` of each scrape. */
  readonly scrapes: readonly string[];
  readonly findings: readonly DatedFinding[];
  /** Including those that are explained, and those whose delay is not over, because it can be days. */
  readonly alerts: readonly LabelSet[];
  /** By the name of the alert. */
  readonly texts: ReadonlyMap<string, AlertTexts>;
  readonly textAfterAcceptance: string;
  /** The alerts that remain after all findings are accepted. */
  readonly despiteAcceptance: readonly LabelSet[];
}

const labelsOf = ({ fault: { alert, name }, inhibitedBy, labels }: ActiveAlert): LabelSet => ({
  alertname: name,
  ...labels,
  component: alert.component,
  severity: alert.severity,
  ...(inhibitedBy && { explained: 'true' }),
});

function readAlerts({ app }: WatchedDemo) {
  const { active = [], firing = [] } = reportAlertsOf(app) ?? {};
  const outages = firing.filter(({ endedAtMs, fault }) => fault.name === 'Outage' && endedAtMs === undefined);
  return {
    active,
    all: [...active.map(labelsOf), ...outages.map(({ labels }) => ({ alertname: 'Outage', ...labels }))],
  };
}

/** Plays the steps, and then accepts the findings. Without steps, the cluster stays healthy. */
export async function play(
  demo: WatchedDemo,
  steps: Scenario['steps'],
  observe?: () => Promise<boolean>,
): Promise<Outcome> {
  const scrapes = await record(demo, steps, observe);
  const verdict = demo.app.verdict();
  const findings = findingsOf(verdict);
  const { active, all: alerts } = readAlerts(demo);
  const describe = prepareTexts(verdict);
  const texts = new Map(active.toReversed().map((alert) => [alert.fault.name, describe(alert)]));
  const textAfterAcceptance = findings.length > 0 ? await demo.accept(findings) : '';
  return { scrapes, findings, alerts, texts, textAfterAcceptance, despiteAcceptance: readAlerts(demo).all };
}
