import { testRehearsals } from '../../alerts/rehearsals.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('newest alertmanager', () => testRehearsals('newest alertmanager'));
