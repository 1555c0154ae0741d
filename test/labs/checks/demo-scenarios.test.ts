import { sample } from '../../support/labs/sample.ts';
import { testDemoScenarios } from './demo-scenarios.ts';

testDemoScenarios(sample);
