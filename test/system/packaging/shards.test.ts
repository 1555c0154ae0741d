import { testShards } from '../../packaging/shards.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('newest alertmanager', () => testShards('newest alertmanager'));
