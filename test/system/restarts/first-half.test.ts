import { otherScenarios, testRestarts } from '../../verdict/restarts/law.ts';

testRestarts(otherScenarios.filter((_, index) => index % 2 === 0));
