import { otherScenarios, testScenarios } from '../../../labs/checks/demo-scenarios.ts';

testScenarios(otherScenarios.filter((_, index) => index % 2 === 1));
