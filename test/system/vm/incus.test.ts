import { describeMachine } from './suite.ts';

describeMachine('incus');
