/** Controls of the simulated cluster on the status page. */
export interface DemoControls {
  /** The few scenarios with which the menu starts. They are also in their groups. */
  readonly mainScenarios: readonly { readonly name: string; readonly help: string }[];
  readonly scenarioGroups: readonly {
    readonly title: string;
    readonly scenarios: readonly { readonly name: string; readonly help: string }[];
  }[];
  /** The running or most recent scenario, with its log. Undefined after a reset. */
  readonly latestRun:
    | {
        readonly scenario: { readonly name: string };
        readonly log: readonly { readonly at: number; readonly text: string }[];
      }
    | undefined;
  /** Resets the cluster and starts a scenario. @throws for an unknown name */
  play(name: string): void;
  /** Stops the scenario and resets the cluster. */
  reset(): void;
}
