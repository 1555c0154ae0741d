import { otherScenarios, testScenarios } from '../../../alerts/messages/scenarios.ts';

testScenarios(otherScenarios.filter((_, index) => index % 2 === 0));
