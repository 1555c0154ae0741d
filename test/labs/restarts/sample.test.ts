import { sampleOfScenarios, testRestarts } from '../../verdict/restarts/law.ts';

testRestarts(sampleOfScenarios);
