import { scenarios } from '../../../src/demo/scenarios/index.ts';
import { testScenarios } from '../../labs/checks/demo-scenarios.ts';
import { isSimple } from '../../support/scenarios/expectations.ts';

// Reading all sources finds false alarms outside of the scenario's group.
testScenarios(scenarios.filter(isSimple), () => undefined);
