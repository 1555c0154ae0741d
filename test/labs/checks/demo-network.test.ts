import { groupsByFile, testScenarios } from './demo-scenarios.ts';

testScenarios(groupsByFile.network);
