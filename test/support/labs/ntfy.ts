import { onTestFinished } from 'vitest';
import { freePort } from '../free-port.ts';
import { until } from './lab.ts';
import { start } from './process.ts';

export async function startNtfy(program: string) {
  const address = `127.0.0.1:${await freePort()}`;
  const server = start('ntfy', program, ['serve', '--config', '/dev/null', '--listen-http', address]);
  onTestFinished(async () => void (await server.stop()));
  await until(async () => (await fetch(`http://${address}/v1/health`)).ok, { what: 'ntfy is ready' });
  const topic = `http://${address}/rack`;
  const read = async () =>
    ((await (await fetch(`${topic}/json?poll=1`)).text()).match(/.+/g) ?? []).map(
      (line) => JSON.parse(line) as { title: string; message: string; time: number; priority?: number },
    );
  return { topic, read };
}
