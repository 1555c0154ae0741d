import { describeLab } from '../../support/labs/lab.ts';
import { testRounds, withIncus } from './rounds.ts';

describeLab('incus7', () => testRounds(withIncus('7')));
