import { vi } from 'vitest';
import { type AlertSeries, seriesOfFindings } from '../../../src/checks/alert-series.ts';
import type { DatedFinding } from '../../../src/checks/finding.ts';
import type { Scenario } from '../../../src/demo/scenario.ts';
import { groupBy } from '../../../src/engine/list-at.ts';
import { AcceptedAlerts } from '../../../src/verdict/accepted-alerts.ts';
import type { WatchedDemo } from '../../support/scenarios/watched-demo.ts';
import type { LabelSet } from '../shipped.ts';
import { evaluate } from './promtool.ts';
import { type Recording, record, withLastScrape } from './recording.ts';
import { familiesOfAlerts, rulesOf, rulesThatRead } from './rule-inputs.ts';
import { hasChanged, toSeries } from './series.ts';

/** The two judgements of one state of the cluster. */
export interface Outcome {
  readonly alerts: readonly LabelSet[];
  readonly findings: readonly DatedFinding[];
  /** The series of alerts that report these findings, according to the definitions. */
  readonly reporting: readonly AlertSeries[];
}

export interface Outcomes {
  readonly recording: Recording;
  readonly plain: Outcome;
  /** After the acceptance of one finding of each check that has several. */
  readonly someAccepted: Outcome;
  readonly allAccepted: Outcome;
}

/** Chooses findings that explain no others, because those would be accepted with them. */
function oneOfSeveral(findings: readonly DatedFinding[]): readonly DatedFinding[] {
  const isCause = ({ check, thing }: DatedFinding) =>
    findings.some(({ cause }) => cause?.check === check && cause.thing === thing);
  return [...groupBy(findings, ({ check }) => check).values()]
    .filter(({ length }) => length > 1)
    .flatMap((ofCheck) => ofCheck.find((finding) => !isCause(finding)) ?? []);
}

/** Plays the steps, and then accepts the findings. Without steps, the cluster stays healthy. */
export async function play(
  demo: WatchedDemo,
  steps: Scenario['steps'],
  observe?: () => Promise<boolean>,
): Promise<Outcomes> {
  // The application does not expose the input of its checks.
  const updates = vi.spyOn(AcceptedAlerts.prototype, 'update');
  const withFindings = (alerts: Outcome['alerts']): Outcome => {
    const [findings, input] = updates.mock.lastCall as Parameters<AcceptedAlerts['update']>;
    return { alerts, findings, reporting: [...seriesOfFindings(findings, input).values()] };
  };
  try {
    const recording = await record(demo, steps, observe);
    const series = toSeries(recording, familiesOfAlerts);
    // The healthy cluster is the test of those alerts whose series keep their healthy values.
    const plain = withFindings(evaluate(rulesThatRead(steps.length > 0 ? series.filter(hasChanged) : series), series));
    const accept = async (findings: readonly DatedFinding[]) => {
      if (findings.length === 0) return plain;
      const accepted = withLastScrape(recording, await demo.accept(findings));
      return withFindings(evaluate(rulesOf(plain.alerts), toSeries(accepted, familiesOfAlerts)));
    };
    const someAccepted = await accept(oneOfSeveral(plain.findings));
    return { recording, plain, someAccepted, allAccepted: await accept(plain.findings) };
  } finally {
    updates.mockRestore();
  }
}
