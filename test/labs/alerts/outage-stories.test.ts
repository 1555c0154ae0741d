import { testStories } from '../../alerts/messages/stories.ts';
import { sample } from '../../support/labs/sample.ts';

testStories(sample);
