import type { RackState } from './state.ts';

/** A sequence of faults or maintenance steps. */
export interface Scenario {
  /** Name on the command line: `psu-fails`. */
  readonly name: string;
  /** One sentence for the user. */
  readonly help: string;
  readonly steps: readonly Step[];
}

/** Related scenarios, which the demo lists under one title. */
export interface ScenarioGroup {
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

export interface ScenarioRun {
  readonly scenario: Scenario;
  /** Messages of the finished steps. */
  readonly log: readonly { readonly at: number; readonly text: string }[];
  /** Resolves after the last step, or when `stop` is called. */
  readonly ended: Promise<void>;
  /** Cancels the remaining steps, but does not reset the cluster. */
  stop(): void;
}

/** Plays a scenario, with its delays divided by `state.speed`. Calls `onStep` with the message of each step. */
export function play(state: RackState, scenario: Scenario, onStep: (message: string) => void = () => {}): ScenarioRun {
  const log: { at: number; text: string }[] = [];
  const { promise: ended, resolve: resolveEnded } = Promise.withResolvers<void>();
  let timer: NodeJS.Timeout | undefined;
  const scheduleStep = (index: number) => {
    const step = scenario.steps[index];
    if (!step) return resolveEnded();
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
      resolveEnded();
    },
  };
}
