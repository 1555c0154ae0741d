import { testDemoScenarios } from '../../labs/checks/demo-scenarios.ts';
import { rest } from '../../support/labs/sample.ts';

testDemoScenarios(rest);
