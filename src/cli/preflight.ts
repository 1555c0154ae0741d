import { enumerate } from '../checks/framework/finding.ts';
import { duration } from '../config/duration.ts';
import { sleep } from '../engine/clock.ts';
import { codeOf, describeError } from '../engine/errors.ts';
import { plainText } from '../engine/plain-text.ts';
import type { PreflightResponse } from '../http/responses/preflight.ts';
import type { CliOptions } from './options.ts';
import { listRunning, requireRunning } from './preflight-running.ts';
import { renderPreflight } from './preflight-text.ts';
import { openRackwatchApi, requireFields } from './running-rackwatch.ts';

const exitCodes = { yes: 0, no: 1, unknown: 3 } as const;

/** The fields of a complete answer. */
const fields = [
  'answer',
  'reasons',
  'conditions',
  'notes',
  'moves',
  'stops',
  'units',
  'unrequestedStops',
  'identity',
] as const;

const RETRY_MS = 5000;
/** A yes waits for the next collection of Ceph's manager, and then for all targets. */
const REQUEST_TIMEOUT_MS = 300_000;

/** Gets the preflight result from a running rackwatch, or from the monitored systems directly. */
interface Client {
  ask(): Promise<PreflightResponse>;
  close(): Promise<void>;
}

/** Reports whether a member can be rebooted now. With `--wait`, it repeats the check until the answer is yes. */
export async function preflight(options: CliOptions, member: string): Promise<number> {
  const { config, expect: expected = '', json = false, url, wait = '0s' } = options;
  const waitMs = parseWait(wait);
  const client = config === undefined ? connectToRackwatch(url, member) : await connectToTargets(config, member);
  try {
    const ask = () =>
      client.ask().then(
        (response) => requireRunning(response, expected),
        (error: unknown) => unknownResult(member, error),
      );
    const result = await waitForYes(ask, waitMs, json);
    const text = json ? `${JSON.stringify(result, null, 2)}\n` : renderPreflight(result);
    (options['list-running'] ? process.stderr : process.stdout).write(text);
    if (options['list-running']) process.stdout.write(`${listRunning(result)}\n`);
    return waitMs > 0 && result.answer !== 'yes' ? exitCodes.no : exitCodes[result.answer];
  } finally {
    await client.close();
  }
}

function parseWait(text: string): number {
  const { data, error } = duration().safeParse(text);
  if (data === undefined) throw new Error(`--wait ${text}: ${error?.issues[0]?.message}`);
  return data;
}

async function waitForYes(ask: Client['ask'], waitMs: number, isQuiet: boolean): Promise<PreflightResponse> {
  const endMs = performance.now() + waitMs;
  let printedReasons = '';
  for (;;) {
    const result = await ask();
    const remainingMs = endMs - performance.now();
    if (result.answer === 'yes' || result.reasons[0]?.isLoginRefused || remainingMs <= 0) return result;
    const reasons = enumerate(result.reasons.map(({ text }) => plainText(text)));
    if (!isQuiet && reasons !== printedReasons) process.stderr.write(`waiting because ${reasons}\n`);
    printedReasons = reasons;
    await sleep(Math.min(RETRY_MS, remainingMs));
  }
}

/** Rethrows the error if the member does not exist, because waiting cannot help. */
function unknownResult(member: string, error: unknown): PreflightResponse {
  if (codeOf(error) === 'not_found') throw error;
  const isLoginRefused = codeOf(error) === 'auth';
  const text = `rackwatch ${isLoginRefused ? 'refuses the login' : 'does not answer'}: ${describeError(error)}`;
  const remedy = isLoginRefused
    ? 'check secrets/web.password, which is only sent to the address of listen or links.rackwatch'
    : 'start rackwatch, correct --url, or use --config';
  const reason = { when: 'now', isUnknown: true, text, check: 'RackwatchDown', thing: 'rackwatch', remedy } as const;
  const lists = { conditions: [], notes: [], moves: [], stops: [], units: [], unrequestedStops: [] };
  const identity = { isSimulated: false, osds: [] };
  return { member, answer: 'unknown', reasons: [{ ...reason, isLoginRefused }], ...lists, identity };
}

function connectToRackwatch(address: string | undefined, member: string): Client {
  const api = openRackwatchApi(address);
  const path = `/api/preflight?member=${encodeURIComponent(member)}`;
  return {
    ask: async () =>
      requireFields<PreflightResponse>(await api.get(path, AbortSignal.timeout(REQUEST_TIMEOUT_MS)), fields),
    close: () => api.close(),
  };
}

/** Uses a dynamic import, so that the sources are only loaded with `--config`. */
const connectToTargets = async (file: string, member: string): Promise<Client> =>
  (await import('./ask-targets.ts')).createDirectClient(file, member);
