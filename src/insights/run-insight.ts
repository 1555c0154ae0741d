import { codeOf, describeError } from '../engine/errors.ts';
import type { AnyInsight, InsightInput } from '../engine/insight.ts';
import { merge } from '../engine/merge.ts';
import type { Failure } from '../engine/snapshot.ts';
import type { Families } from '../engine/text/family-text.ts';
import { SampleBuffer } from '../engine/text/sample-buffer.ts';
import type { PathFaults } from '../model/network/paths/path.ts';

export interface JudgedInput extends InsightInput {
  /** The findings on the same facts, for an insight about paths. */
  readonly pathFaults?: PathFaults;
}

export interface InsightResult {
  readonly insight: string;
  readonly durationSeconds: number;
  /** Number of dropped duplicate series. */
  readonly duplicates: number;
  /** The samples in the exposition format, by metric family. Absent after an error. */
  readonly text?: Families;
  readonly failure?: Failure;
}

/** Runs an insight. If it throws, only the samples of this insight are lost. */
export function runInsight(insight: AnyInsight, input: Omit<JudgedInput, 'emit'>): InsightResult {
  const buffer = new SampleBuffer();
  const startedAt = performance.now();
  const commonFields = () => ({
    insight: insight.name,
    durationSeconds: (performance.now() - startedAt) / 1000,
    duplicates: buffer.duplicates,
  });
  try {
    insight.derive(merge(input, { config: input.config as Record<string, unknown>, emit: buffer.emit }));
    return merge(commonFields(), { text: buffer.seal() });
  } catch (error) {
    return { ...commonFields(), failure: { code: codeOf(error), message: describeError(error) } };
  }
}
