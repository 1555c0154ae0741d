import { fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import pino from 'pino';
import { stringify } from 'yaml';
import { z } from 'zod';
import { App } from '../../dist/app.js';
import { parseConfig } from '../../dist/config/problems.js';
import { configSchema } from '../../dist/config/schema.js';
import { yieldIfNeeded } from '../../dist/engine/event-loop.js';
import { gauge } from '../../dist/engine/metric.js';
import { defineSource } from '../../dist/engine/source.js';
import { regroupText } from '../../dist/engine/text/regroup-text.js';
import { SampleBuffer } from '../../dist/engine/text/sample-buffer.js';
import { buildServer } from '../../dist/http/server.js';
import { HttpClient } from '../../dist/protocols/http/client.js';
import { cpuMsFor, median } from './cost.mjs';
import { inRenders, registryOf } from './prom-client.mjs';
import { scaled } from './short.mjs';
import { familyCount, labelNames, labelsOf, lxdText, sampleOf } from './text.mjs';
import { watchOwnTurns } from './turns.mjs';

const MiB = 1024 * 1024;

export async function run(report) {
  const peer = fork(fileURLToPath(new URL('peer.mjs', import.meta.url)));
  try {
    const [{ port }] = await once(peer, 'message');
    const page = scaled(100_000, 1000);
    const renderMs = await benchRegroup(report, page);
    await benchPage(report, page, peer, renderMs);
    await benchLoop(report, scaled(500_000, 5000), peer, `http://127.0.0.1:${port}`);
  } finally {
    peer.kill();
  }
}

/** Alternates between both sides, so that other load affects both. Returns the CPU milliseconds of prom-client. */
async function benchRegroup(report, count) {
  const registry = registryOf(count);
  const text = Buffer.concat([...lxdText(count)].map((piece) => Buffer.from(piece)));
  const regroup = async () => {
    const buffer = new SampleBuffer();
    const options = { family: buffer.family, labels: { member: 'm1' } };
    const { series } = await regroupText([text], options);
    buffer.seal();
    if (series < count) throw new Error(`only ${series} series`);
  };
  const [ours, theirs] = [[], []];
  for (let round = 0; round < 13; round++) {
    ours.push(await cpuMsFor(regroup));
    theirs.push(await cpuMsFor(() => registry.metrics()));
  }
  // Skips the first rounds, in which V8 compiles.
  const [a, b] = [median(ours.slice(4)), median(theirs.slice(4))];
  report(`regroup and label ${count} series of LXD text`, a, 'ms CPU', `first time ${ours[0].toFixed(0)} ms`);
  report(`prom-client renders ${count} series`, b, 'ms CPU');
  report('regrouping, relative to rendering with prom-client', a / b, 'ratio', '', 0.25);
  return b;
}

const emitted = Array.from({ length: familyCount }, (_, family) =>
  gauge(`bench_emitted_${family}_bytes`, { help: 'Help.', labels: [...labelNames, 'member'] }),
);

async function emitSeries({ emit }, count) {
  for (const metric of emitted) {
    for (let i = 0; i < count / familyCount; i++) {
      emit(metric, { ...labelsOf(i), member: 'm1' }, sampleOf(i));
      if (i % 64 === 0) await yieldIfNeeded();
    }
  }
}

/** Starts rackwatch with one source that has these collectors. */
async function serve(collectors, minAgeMs) {
  const source = defineSource({
    name: 'bench',
    configSchema: z.strictObject({}),
    open: () => {
      const targets = [{ name: 'one', client: undefined }];
      return { targets: () => targets, close: async () => undefined };
    },
    collectors: Object.entries(collectors).map(([name, collect]) => ({ name, help: '', metrics: [], collect })),
  });
  const settings = { min_age: `${minAgeMs}ms`, timeout: '120s', stale_after: '10m', max_series: 1_000_000 };
  const text = stringify({ scrape_timeout: '120s', sources: { bench: settings } });
  const config = parseConfig(configSchema([source]), text, 'bench');
  const log = pino({ level: 'silent' });
  const server = buildServer(new App({ config, sources: [source], insights: [], log }));
  return { url: await server.listen({ host: '127.0.0.1', port: 0 }), close: () => server.close() };
}

/** Fetches a page in another process, so that its CPU time is not measured. */
async function fetchPage(peer, url, gzip = false) {
  peer.send({ url: `${url}/metrics?source=bench`, gzip });
  const [{ bytes, error }] = await once(peer, 'message');
  if (error) throw new Error(error);
  return bytes;
}

async function benchPage(report, count, peer, renderMs) {
  const { url, close } = await serve({ emitted: (input) => emitSeries(input, count) }, 600_000);
  const bytes = await fetchPage(peer, url);
  const rounds = [];
  for (let round = 0; round < 25; round++) rounds.push(await cpuMsFor(() => fetchPage(peer, url)));
  await close();
  const cost = median(rounds.slice(5));
  const note = `${cost.toFixed(1)} ms CPU for ${(bytes / MiB).toFixed(1)} MiB over a socket`;
  report(`/metrics of ${count} new series, relative to prom-client`, cost / renderMs, 'ratio', note, 0.25);
}

/** Half of the series are received as text over HTTP, while the other half are emitted. */
async function benchLoop(report, count, peer, textUrl) {
  const http = new HttpClient({ endpoint: textUrl, maxBodyBytes: 500 * MiB });
  const forwarded = async ({ family, signal }) => {
    const { body } = await http.request({ path: `/${count / 2}`, signal });
    await regroupText([body], { family, labels: { member: 'm1' } });
    return undefined;
  };
  const { url, close } = await serve({ forwarded, emitted: (input) => emitSeries(input, count / 2) }, 0);
  // Collects the garbage of earlier benchmarks first.
  globalThis.gc?.();
  for (const gzip of [false, true]) {
    const rounds = [];
    for (let round = 0; round < 4; round++) rounds.push(await longestTurns(() => fetchPage(peer, url, gzip)));
    const name = `longest turn, ${count} series collected and served${gzip ? ', gzip' : ''}`;
    const withCollections = rounds.map(({ longest }) => longest.toFixed(0)).join(' ');
    // Skips the first round, in which V8 compiles.
    const longest = Math.max(...rounds.slice(1).map(({ longestWithoutCollections }) => longestWithoutCollections));
    const note = `${longest.toFixed(1)} ms CPU; with V8's collections ${withCollections}`;
    report(name, await inRenders(longest), 'renders', note, 0.6);
  }
  await close();
}

async function longestTurns(work) {
  const stop = watchOwnTurns();
  await work();
  return stop();
}
