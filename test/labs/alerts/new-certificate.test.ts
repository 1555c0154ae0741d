import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createIdentity } from '../../../src/self-signed.ts';
import { describeMessage, play, sentTo } from '../../alerts/messages/play.ts';
import { startTlsCluster } from '../../cli/init/fake-tls-cluster.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { temporaryFile } from '../../support/temporary.ts';

const oldPin = { server_certificate: undefined, server_fingerprint: 'a'.repeat(64) };

async function routersBehindOldPin() {
  const { endpoints } = await startTlsCluster(await createIdentity({ commonName: 'cluster', usage: 'server' }));
  const token_file = temporaryFile('token');
  writeFileSync(token_file, 'hunter2');
  const routers = ['frr1', 'frr2', 'frr3'].map((name) => ({ name, lxd: { project: 'infra', instance: name } }));
  return { lxd: { endpoints, token_file, ...oldPin }, routers };
}

/** Only rules whose series change are evaluated. The restart must cause no further message. */
const events = [
  [0, 'stop'],
  [15, 'start'],
] as const;

describeLab('promtool', () => {
  test.each([
    ['LXD alone', async () => ({ lxd: oldPin })],
    ['LXD and the routers in its containers', async () => ({ lxd: oldPin, frr: await routersBehindOldPin() })],
    ['those, beside Ceph and OVN', async () => ({ lxd: oldPin, frr: await routersBehindOldPin(), ceph: {}, ovn: {} })],
    ['the routers, while LXD keeps its connections', async () => ({ lxd: {}, frr: await routersBehindOldPin() })],
  ])('a new certificate is one message: %s', async (_name, createSetup) => {
    const { messages } = await play({ setup: await createSetup(), events, aftermath: 1000 });
    for (const receiver of ['pager', 'mail'])
      expect(sentTo(receiver, messages).map(describeMessage)).toEqual(['critical ClusterCertificateChanged']);
  });
});
