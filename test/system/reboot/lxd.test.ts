import { dirname } from 'node:path';
import { describeLab } from '../../support/labs/lab.ts';
import { clusterMembers, lxdSource, socket, startCluster, stopCluster } from '../../support/labs/lxd.ts';
import { testRounds } from './rounds.ts';

describeLab('lxd', () =>
  testRounds({
    client: 'lxc',
    env: { LXD_DIR: dirname(socket('m1')) },
    instance: 'a2',
    socket,
    source: (kind) => lxdSource(clusterMembers, kind),
    start: startCluster,
    stop: stopCluster,
  }),
);
