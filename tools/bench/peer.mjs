import { request } from 'undici';

// Fetches the requested pages in a separate process, so that the CPU time of the client is not measured.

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
