import { describeLab } from '../../support/labs/lab.ts';
import { testRelease } from '../../system/ceph/releases.ts';

describeLab('ceph20', () => testRelease('20'));
