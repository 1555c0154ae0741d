import { testOtherScenarios } from '../../../alerts/agreement/scenario-tests.ts';

testOtherScenarios(1);
