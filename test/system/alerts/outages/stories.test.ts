import { testStories } from '../../../alerts/messages/stories.ts';
import { rest } from '../../../support/labs/sample.ts';

testStories(rest);
