import type { TargetView } from '../../../src/engine/target.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, viewsOf } from '../assessing.ts';
import { scrapeAlerts, type Trace } from './trace.ts';

/** A rackwatch that reads given facts, every five seconds by default. */
export class TracedCluster {
  readonly stateFile = temporaryFile('state');
  readonly #startMs = Date.parse('2027-01-01');
  nowMs = this.#startMs;
  stepSeconds = 5;
  evaluator = start(this.stateFile);
  readonly #trace: Trace;

  constructor(trace: Trace) {
    this.#trace = trace;
  }

  /** @param unread targets that are configured, but have not been read yet */
  hold(observed: ObservedCluster, seconds: number, unread: ObservedCluster = {}): void {
    for (let passed = 0; passed < seconds; passed += this.stepSeconds) {
      this.nowMs += 1000 * this.stepSeconds;
      const views: TargetView[] = [...viewsOf(structuredClone(observed)), ...viewsOf(unread, true)];
      this.evaluator.update(views, this.nowMs);
      this.#trace.add((this.nowMs - this.#startMs) / 1000, scrapeAlerts(this.evaluator));
    }
  }

  /** Adds something to the trace that no alert shows. */
  note(text: string): void {
    this.#trace.lines.push(`${(this.nowMs - this.#startMs) / 1000} ${text}`);
  }

  async restart(absentSeconds: number): Promise<void> {
    await this.evaluator.close();
    this.nowMs += 1000 * absentSeconds;
    this.evaluator = start(this.stateFile);
  }
}
