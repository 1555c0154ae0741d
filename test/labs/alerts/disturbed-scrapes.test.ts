import { sample } from '../../support/labs/sample.ts';
import { testDisturbedScrapes } from './disturbed-scrapes.ts';

testDisturbedScrapes(sample);
