import { describeError } from '../engine/errors.ts';
import type { CliOptions } from './options.ts';
import { openRackwatchApi, requireFields } from './running-rackwatch.ts';
import { renderStatus, type Status } from './status-text.ts';

/** 2 stands for a wrong command line. */
const exitCodes = { ok: 0, broken: 1, unknown: 3, degraded: 4 } as const;

/** The fields of a complete answer. */
const fields = ['state', 'incidents', 'groups', 'acceptedOutages', 'layers', 'parts', 'servers'] as const;

const TIMEOUT_MS = 30_000;

/** Prints the state of the cluster according to the running rackwatch. */
export async function status({ config, json = false, url }: CliOptions): Promise<number> {
  const answer = await ask(url, config).catch((error: unknown) => ({
    state: 'unknown' as const,
    headline: `rackwatch does not answer: ${describeError(error)}`,
  }));
  if (json) process.stdout.write(`${JSON.stringify(answer, null, 2)}\n`);
  else if ('incidents' in answer) process.stdout.write(renderStatus(answer, Date.now()));
  else process.stderr.write(`${answer.headline}\nStart it with rackwatch serve, or name its address with --url.\n`);
  return exitCodes[answer.state];
}

async function ask(url: string | undefined, config: string | undefined): Promise<Status> {
  const api = openRackwatchApi(url, config);
  try {
    const answer = requireFields<Status>(await api.get('/api/verdict', AbortSignal.timeout(TIMEOUT_MS)), fields);
    if (!Object.hasOwn(exitCodes, answer.state)) throw new Error('the answer is from another program');
    return answer;
  } finally {
    await api.close();
  }
}
