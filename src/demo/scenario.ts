import type { RackState } from './state.ts';

/** A sequence of faults or maintenance steps. */
export interface Scenario {
  /** Name on the command line: `psu-fails`. */
  readonly name: string;
  /** One sentence for the user. */
  readonly help: string;
  readonly steps: readonly Step[];
}

/** Scenarios of one part of the cluster. */
export interface Chapter {
  readonly title: string;
  readonly scenarios: readonly Scenario[];
}

export interface Step {
  /** Delay after the previous step, before it is divided by the speed factor. */
  readonly afterSeconds: number;
  /** Message for the user, in the present tense. */
  readonly message: string;
  act(state: RackState): void;
}

export interface Play {
  readonly scenario: Scenario;
  /** Messages of the finished steps. */
  readonly log: readonly { readonly at: number; readonly text: string }[];
  /** Resolves after the last step or `stop`. */
  readonly ended: Promise<void>;
  /** Cancels the remaining steps, but does not reset the cluster. */
  stop(): void;
}

/** Plays a scenario `state.speed` times faster than written. @param onStep called with the message of each step */
export function play(state: RackState, scenario: Scenario, onStep: (message: string) => void = () => {}): Play {
  const log: { at: number; text: string }[] = [];
  let end = () => {};
  const ended = new Promise<void>((resolve) => {
    end = resolve;
  });
  let timer: NodeJS.Timeout | undefined;
  const scheduleStep = (index: number) => {
    const step = scenario.steps[index];
    if (!step) return end();
    timer = setTimeout(
      () => {
        step.act(state);
        log.push({ at: state.clock.now(), text: step.message });
        onStep(step.message);
        scheduleStep(index + 1);
      },
      (step.afterSeconds * 1000) / state.speed,
    );
  };
  scheduleStep(0);
  return {
    scenario,
    log,
    ended,
    stop: () => {
      clearTimeout(timer);
      end();
    },
  };
}
