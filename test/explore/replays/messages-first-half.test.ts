import { scenarios } from '../../../src/demo/scenarios/index.ts';
import { testSentMessages } from '../../alerts/messages/sent.ts';

testSentMessages(scenarios.filter((_, index) => index % 2 === 0));
