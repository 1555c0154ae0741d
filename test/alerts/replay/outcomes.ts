import type { DatedFinding } from '../../../src/checks/finding.ts';
import type { Scenario } from '../../../src/demo/scenario.ts';
import { findingsOf } from '../../../src/verdict/verdict.ts';
import { pathOf } from '../../released/releases.ts';
import type { WatchedDemo } from '../../support/scenarios/watched-demo.ts';
import { type LabelSet, readRules } from '../shipped.ts';
import { evaluate } from './promtool.ts';
import { type Recording, record, withLastScrape } from './recording.ts';
import { indexRules, shippedRules } from './rule-inputs.ts';
import { hasChanged, toSeries } from './series.ts';

const releasedRules = indexRules(readRules(pathOf('31d271f', 'shipped-rules')));

export interface Outcome {
  readonly recording: Recording;
  readonly findings: readonly DatedFinding[];
  readonly alerts: readonly LabelSet[];
  /** Those of the rule files of 0.6.0, on the same scrapes. */
  readonly releasedAlerts: readonly LabelSet[];
  /** Those of both kinds that still fire after the acceptance of all findings. */
  readonly despiteAcceptance: readonly LabelSet[];
}

/** Plays the steps, and then accepts the findings. Without steps, the cluster stays healthy. */
export async function play(
  demo: WatchedDemo,
  steps: Scenario['steps'],
  observe?: () => Promise<boolean>,
): Promise<Outcome> {
  const recording = await record(demo, steps, observe);
  const findings = findingsOf(demo.app.verdict());
  const accepted = findings.length > 0 ? withLastScrape(recording, await demo.accept(findings)) : undefined;
  const judge = ({ familiesOfAlerts, rulesOf, rulesThatRead }: typeof shippedRules) => {
    const series = toSeries(recording, familiesOfAlerts);
    // The healthy cluster is the test of those alerts whose series keep their healthy values.
    const alerts = evaluate(rulesThatRead(steps.length > 0 ? series.filter(hasChanged) : series), series);
    return { alerts, left: accepted ? evaluate(rulesOf(alerts), toSeries(accepted, familiesOfAlerts)) : [] };
  };
  const current = judge(shippedRules);
  const released = judge(releasedRules);
  const despiteAcceptance = [...current.left, ...released.left];
  return { recording, findings, alerts: current.alerts, releasedAlerts: released.alerts, despiteAcceptance };
}
