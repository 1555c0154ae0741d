import { testDisturbedScrapes } from '../../labs/alerts/disturbed-scrapes.ts';
import { rest } from '../../support/labs/sample.ts';

testDisturbedScrapes(rest);
