import { shortScenarios, testHealthyCluster, testScenarios } from '../demo-scenarios.ts';

testHealthyCluster();
testScenarios(shortScenarios.filter((_, index) => index % 2 === 0));
