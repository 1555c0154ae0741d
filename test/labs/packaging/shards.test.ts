import { testShards } from '../../packaging/shards.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('alertmanager', () => testShards('alertmanager'));
