import { pairs, testPairs } from '../../../alerts/messages/scenarios.ts';

testPairs(pairs.slice(1));
