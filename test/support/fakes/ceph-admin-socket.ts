import { createServer } from 'node:net';

/** Responses by command. A Buffer is sent unchanged, a string with its length. */
export type AdminAnswers = Readonly<Record<string, string | Buffer>>;

/** An admin socket: reads a JSON object with NUL, sends a big-endian length and text, and closes the connection. */
export async function startFakeAdminSocket(path: string, answers: AdminAnswers): Promise<() => Promise<void>> {
  const server = createServer((socket) => {
    let request = '';
    socket.on('error', () => {});
    socket.on('data', (chunk: Buffer) => {
      request += chunk.toString('latin1');
      if (!request.endsWith('\0')) return;
      const { prefix, format } = JSON.parse(request.slice(0, -1)) as { prefix: string; format: string };
      const answer = (format === 'json' && answers[prefix]) || 'ERROR: (22) Invalid argument\nunknown command';
      socket.end(typeof answer === 'string' ? frame(answer) : answer);
    });
  });
  await new Promise<void>((resolve) => server.listen(path, resolve));
  return () => new Promise((resolve) => server.close(() => resolve()));
}

function frame(text: string): Buffer {
  const body = Buffer.from(text);
  return Buffer.concat([Buffer.from([body.length >>> 24, body.length >>> 16, body.length >>> 8, body.length]), body]);
}
