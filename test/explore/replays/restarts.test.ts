import { scenarios } from '../../../src/demo/scenarios/index.ts';
import { isMixable, testRestarts } from '../../verdict/restarts/law.ts';

// In a mix, one fault can hide what another does to the state and to preflight.
testRestarts(scenarios.filter(isMixable).map((scenario) => [scenario]));
