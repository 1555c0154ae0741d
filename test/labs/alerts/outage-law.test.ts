import { pairs, sampleOfScenarios, testPairs, testScenarios } from '../../alerts/messages/scenarios.ts';

testScenarios(sampleOfScenarios);
testPairs(pairs.slice(0, 1));
