import { scenarios } from '../../../src/demo/scenarios/index.ts';
import { testScenarios } from '../../alerts/messages/scenarios.ts';
import { isSimple } from '../../support/scenarios/expectations.ts';

// Scraping at the shipped interval finds brief false outages.
testScenarios(scenarios.filter(isSimple));
