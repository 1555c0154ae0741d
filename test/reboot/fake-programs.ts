import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { FakeCluster } from './fake-cluster.ts';

const program = `#!/usr/bin/env node
const { basename } = require('node:path');
const socket = require('node:net').connect(__dirname + '/cluster.socket');
socket.write(JSON.stringify([basename(__filename), ...process.argv.slice(2)]));
require('node:stream/consumers').json(socket).then(({ status, stderr, stdout }) => {
  process.stdout.write(stdout);
  process.stderr.write(stderr);
  process.exitCode = status;
});
`;

/** Writes programs that pass their calls to the fake. @param hangs whether a call gets no answer */
export async function installPrograms(folder: string, cluster: FakeCluster, hangs = (_call: string) => false) {
  for (const name of ['lxc', 'ssh', 'ceph', 'rackwatch']) writeFileSync(join(folder, name), program, { mode: 0o755 });
  cluster.durationMs = 0;
  const server = createServer((socket) =>
    socket.once('data', (data) => {
      const command = JSON.parse(String(data)) as string[];
      if (!hangs(command.join(' '))) socket.end(JSON.stringify(cluster.run(command)));
    }),
  );
  await once(server.listen(join(folder, 'cluster.socket')), 'listening');
  onTestFinished(() => void server.close());
}
