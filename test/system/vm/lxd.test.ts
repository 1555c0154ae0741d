import { describeMachine } from './suite.ts';

describeMachine('lxd');
