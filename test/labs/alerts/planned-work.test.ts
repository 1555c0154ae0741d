import { testStories } from '../../alerts/messages/stories.ts';
import { workStories } from '../../alerts/messages/work-stories.ts';
import { sample } from '../../support/labs/sample.ts';

testStories(sample, workStories);
