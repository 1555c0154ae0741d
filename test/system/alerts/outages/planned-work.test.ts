import { testStories } from '../../../alerts/messages/stories.ts';
import { workStories } from '../../../alerts/messages/work-stories.ts';
import { rest } from '../../../support/labs/sample.ts';

testStories(rest, workStories);
