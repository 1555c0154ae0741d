import { play, type ScenarioRun } from './scenario.ts';
import { findScenario, mainScenarios, scenarioGroups } from './scenarios/index.ts';
import type { RackState } from './state.ts';

/** Plays one scenario at a time on the simulated cluster. */
export class ScenarioRunner {
  readonly mainScenarios = mainScenarios;
  readonly scenarioGroups = scenarioGroups;
  readonly #state: RackState;
  readonly #log: (message: string) => void;
  #latestRun: ScenarioRun | undefined;

  constructor(state: RackState, log: (message: string) => void = () => {}) {
    this.#state = state;
    this.#log = log;
  }

  /** The scenario that is playing or has finished. Undefined after a reset. */
  get latestRun(): ScenarioRun | undefined {
    return this.#latestRun;
  }

  /** Resets the cluster and starts a scenario. @throws for an unknown name */
  play(name: string): ScenarioRun {
    const scenario = findScenario(name);
    this.reset();
    this.#log(`scenario ${name}: ${scenario.help}`);
    this.#latestRun = play(this.#state, scenario, this.#log);
    return this.#latestRun;
  }

  /** Stops the scenario and resets the cluster. */
  reset(): void {
    this.#latestRun?.stop();
    this.#latestRun = undefined;
    this.#state.resetAll();
  }

  close(): void {
    this.#latestRun?.stop();
  }
}
