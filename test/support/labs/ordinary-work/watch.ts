import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import { describeMessage, messagesOf, sentTo } from '../../../alerts/messages/play.ts';
import { evaluate } from '../../../alerts/messages/prometheus.ts';
import { STEP_SECONDS } from '../../../alerts/messages/promtool.ts';
import type { Recording } from '../../../alerts/messages/recording.ts';
import { until } from '../lab.ts';
import { inNamespace, startRackwatch } from '../rackwatch.ts';

const program = fileURLToPath(new URL('../../../../dist/main.js', import.meta.url));
const clock = new URL('clock.mjs', import.meta.url);

interface Installation {
  /** The network namespace of the host of rackwatch. */
  readonly namespace?: string | undefined;
  readonly answers?: readonly string[];
}

/** Runs `init`. Returns its output, and a function that starts `serve` with a clock that can be advanced. */
export function install(flags: readonly string[], folder: string, { answers = [], namespace }: Installation = {}) {
  const file = join(folder, 'rackwatch.yaml');
  const input = answers.map((answer) => `${answer}\n`).join('');
  const init = inNamespace([program, 'init', ...flags, '--config', file], namespace);
  const output = execFileSync(...init, { input, encoding: 'utf8' });
  const config = parse(readFileSync(file, 'utf8'));
  // `serve` gets its file in another folder.
  const { incus, lxd, probes } = config.sources;
  for (const access of [lxd ?? incus, probes?.lxd ?? {}])
    for (const key of ['certificate', 'key_file']) access[key] &&= resolve(folder, access[key]);
  config.expectations = { ...config.expectations, state_file: join(folder, 'state.json') };
  const nodeFlags = ['--import', `${clock}?skips=${join(folder, 'skips.json')}`];
  return { output, serve: () => startRackwatch(config, namespace, { flags: nodeFlags }) };
}

/** Scrapes in simulated time. */
export function record(urlOf: () => string) {
  const scrapes: { step: number; text: string }[] = [];
  let steps = 0;
  let mailCount = 0;
  const scrape = async (skipMs: number) =>
    (await fetch(`${urlOf()}/metrics`, { headers: { 'x-skip-ms': `${skipMs}` } })).text();
  return {
    async pass(minutes: number, skipSeconds = 120) {
      for (let seconds = 0; seconds < 60 * minutes; seconds += skipSeconds) {
        await scrape(1000 * skipSeconds);
        // A scrape only starts a round of the probes.
        const hasRound = (text: string) =>
          [...text.matchAll(/^rackwatch_snapshot_age_seconds.*"probes".* (\S+)$/gm)].every(
            ([, age]) => Number(age) < 30,
          ) && text;
        const text = await until(async () => hasRound(await scrape(0)), { what: 'a round of the probes' });
        scrapes.push({ step: steps, text });
        steps += skipSeconds / STEP_SECONDS;
      }
    },
    /** What the shipped rules and routes would have mailed since the last call. */
    mails() {
      const recording = { scrapes, steps } as unknown as Recording;
      const mails = sentTo('mail', messagesOf(evaluate([recording]))).slice(mailCount);
      mailCount += mails.length;
      return mails.map((mail) => describeMessage(mail).replace(/target\.\w+\.cluster/, 'server'));
    },
    /** The last texts of an outage, which its closing message has too. */
    outage(id: string) {
      const pattern = new RegExp(`^rackwatch_outage_info.*outage="${id}.*`, 'm');
      return scrapes.findLast(({ text }) => pattern.test(text))?.text.match(pattern)?.[0];
    },
  };
}
