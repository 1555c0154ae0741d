import { describeLab } from '../../support/labs/lab.ts';
import { testRelease } from './releases.ts';

describeLab('ceph18', () => testRelease('18'));
