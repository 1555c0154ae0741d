import { yieldIfNeeded } from '../engine/event-loop.ts';
import type { Emit } from '../engine/metric.ts';
import { exposedTexts } from '../engine/snapshot.ts';
import type { TargetView } from '../engine/target.ts';
import { expose } from '../engine/text/exposition.ts';
import { SampleBuffer } from '../engine/text/sample-buffer.ts';
import type { Assessment } from '../verdict/assessment.ts';
import type { Evaluation } from '../verdict/records.ts';
import { emitTarget, emitTimeZone, renderSelfMetrics } from './self-metrics.ts';

type Scrape = Omit<Parameters<typeof renderSelfMetrics>[0], 'conclusions' | 'insights'>;

/** The text of `/metrics`. A scrape of only some targets has no evaluation, and gets neither verdict nor insights. */
export async function renderScrape(
  scrape: Scrape,
  assessment: Assessment,
  evaluation: Evaluation | undefined,
): Promise<Buffer[]> {
  const conclusions = evaluation && {
    verdict: evaluation.verdict,
    ownCertificates: evaluation.input.ownCertificates,
    rebootReadiness: await assessment.rebootAnswers.recent(evaluation),
    emitExpectations: (emit: Emit) => assessment.emitExpectations(emit),
  };
  const insights = evaluation ? await assessment.deriveInsights(evaluation) : [];
  await yieldIfNeeded();
  return expose([
    renderSelfMetrics({ ...scrape, insights, conclusions }),
    ...scrape.views.flatMap(({ snapshot }) => exposedTexts(snapshot)),
    ...insights.flatMap(({ text }) => text ?? []),
  ]);
}

/** The text of `/probe`. */
export function renderProbe(view: TargetView, nowMs: number): Buffer[] {
  const buffer = new SampleBuffer();
  emitTarget(buffer.emit, view);
  emitTimeZone(buffer.emit, nowMs);
  return expose([buffer.seal(), ...exposedTexts(view.snapshot)]);
}
