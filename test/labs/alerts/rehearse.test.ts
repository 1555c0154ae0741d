import { testRehearsals } from '../../alerts/rehearsals.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('alertmanager', () => testRehearsals('alertmanager'));
