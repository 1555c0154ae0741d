// What the command `demo` uses. Import it after `chooseRackSize`: these modules build the cluster when they are imported.
export { startDemoRack } from './index.ts';
export { simulatePast } from './past/index.ts';
export { describeRack, instances } from './rack.ts';
export { ScenarioRunner } from './scenario-runner.ts';
export { findScenario } from './scenarios/index.ts';
