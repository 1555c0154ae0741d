import { shortScenarios, testScenarios } from '../demo-scenarios.ts';

testScenarios(shortScenarios.filter((_, index) => index % 2 === 1));
