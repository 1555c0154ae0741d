import { testRouters } from '../../sources/frr/on-routers/all.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab(['frr', 'promtool'], () => testRouters('8'));
