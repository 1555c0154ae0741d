import { createServer } from 'node:http';
import { request } from 'undici';
import { lxdText } from './text.mjs';

/**
 * Client and server for benchmarks, in a separate process so that their CPU time is not measured. Serves `/N`, a text
 * with N series, and fetches requested pages.
 */

const texts = new Map();

const server = createServer((message, response) => {
  const count = Number(message.url.slice(1));
  if (!texts.has(count)) texts.set(count, Buffer.concat([...lxdText(count)]));
  response.end(texts.get(count));
});
server.listen(0, '127.0.0.1', () => process.send({ port: server.address().port }));

process.on('message', async ({ url, gzip }) => {
  try {
    const headers = gzip ? { 'accept-encoding': 'gzip' } : {};
    const { body, statusCode } = await request(url, { headers, headersTimeout: 0, bodyTimeout: 0 });
    if (statusCode !== 200) throw new Error(`${url} answered ${statusCode}: ${await body.text()}`);
    let bytes = 0;
    for await (const chunk of body) bytes += chunk.length;
    process.send({ bytes });
  } catch (error) {
    process.send({ error: String(error) });
  }
});
