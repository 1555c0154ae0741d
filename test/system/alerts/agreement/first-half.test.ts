import { testScenarios } from './scenario-tests.ts';

testScenarios(0);
