import { shortScenarios, testHealthyCluster, testScenarios } from './demo-scenarios.ts';

testHealthyCluster();
testScenarios(shortScenarios);
