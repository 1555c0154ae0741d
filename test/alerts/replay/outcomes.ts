import type { DatedFinding } from '../../../src/checks/framework/finding.ts';
import type { Scenario } from '../../../src/demo/scenario.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import type { WatchedDemo } from '../../support/scenarios/watched-demo.ts';
import type { LabelSet } from '../shipped.ts';
import { evaluate } from './promtool.ts';
import { type Recording, record, withLastScrape } from './recording.ts';
import { familiesOfAlerts, rulesOf, rulesThatRead } from './rule-inputs.ts';
import { hasChanged, toSeries } from './series.ts';

export interface Outcome {
  readonly recording: Recording;
  readonly findings: readonly DatedFinding[];
  readonly alerts: readonly LabelSet[];
  readonly textAfterAcceptance: string;
  /** The alerts that still fire after all findings are accepted. */
  readonly despiteAcceptance: readonly LabelSet[];
}

/** With these series, an alert stays for one more evaluation, to take over the reason. */
const withoutEnds = (metrics: string): string => metrics.replaceAll(/^rackwatch_alert_ended_info.*\n/gm, '');

/** Plays the steps, and then accepts the findings. Without steps, the cluster stays healthy. */
export async function play(
  demo: WatchedDemo,
  steps: Scenario['steps'],
  observe?: () => Promise<boolean>,
): Promise<Outcome> {
  const recording = await record(demo, steps, observe);
  const findings = findingsOf(demo.app.verdict());
  const textAfterAcceptance = findings.length > 0 ? await demo.accept(findings) : '';
  const accepted = textAfterAcceptance ? withLastScrape(recording, withoutEnds(textAfterAcceptance)) : undefined;
  const series = toSeries(recording, familiesOfAlerts);
  // The healthy cluster is the test of those alerts whose series keep their healthy values.
  const alerts = evaluate(rulesThatRead(steps.length > 0 ? series.filter(hasChanged) : series), series);
  const despiteAcceptance = accepted ? evaluate(rulesOf(alerts), toSeries(accepted, familiesOfAlerts)) : [];
  return { recording, findings, alerts, textAfterAcceptance, despiteAcceptance };
}
