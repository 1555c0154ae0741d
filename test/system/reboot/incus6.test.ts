import { describeLab } from '../../support/labs/lab.ts';
import { testRounds, withIncus } from './rounds.ts';

describeLab('incus6', () => testRounds(withIncus('6')));
