import type { Config } from '../../config/schema.ts';
import type { AnyInsight, FactsView } from '../../engine/insight.ts';
import { isUnexpected } from '../../engine/snapshot.ts';
import type { AnySource } from '../../engine/source.ts';
import type { TargetView } from '../../engine/target.ts';
import type { ShippedAlert } from '../alerts/shipped-alerts.ts';

/** The configuration, and the results of one read of all targets. */
export interface DoctorInput {
  readonly config: Config;
  readonly sources: readonly AnySource[];
  readonly insights: readonly AnyInsight[];
  readonly views: readonly TargetView[];
  readonly facts: FactsView;
  readonly alerts: readonly ShippedAlert[];
  readonly nowMs: number;
}

/** Whether every target of a source was read completely. If not, a name without a match may still exist. */
export function isFullyRead(views: readonly TargetView[], source: string): boolean {
  const targets = views.filter((view) => view.source === source);
  return (
    targets.length > 0 &&
    targets.every(({ lastCycle, up }) => up && lastCycle?.outcomes.every(({ failure }) => !isUnexpected(failure)))
  );
}
