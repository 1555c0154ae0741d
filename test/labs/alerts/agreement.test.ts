import { testMainScenarios } from '../../alerts/agreement/scenario-tests.ts';

testMainScenarios();
