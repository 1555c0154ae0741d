import { enumerate, plural } from '../checks/finding.ts';
import { duration } from '../config/duration.ts';
import { codeOf, describeError } from '../engine/errors.ts';
import type { PreflightResponse, ReasonResponse } from '../http/responses/preflight.ts';
import { JsonApi } from '../protocols/prometheus/api.ts';
import type { CliOptions } from './options.ts';
import { splitUrlCredentials } from './server-url.ts';

const exitCodes = { yes: 0, no: 1, unknown: 3 } as const;

const RETRY_MS = 5000;
const REQUEST_TIMEOUT_MS = 60_000;

/** Gets the preflight result from a running rackwatch, or from the monitored systems directly. */
interface Client {
  ask(): Promise<PreflightResponse>;
  close(): Promise<void>;
}

/** Reports whether a member can be rebooted now. With `--wait`, it repeats the check until the answer is yes. */
export async function preflight(options: CliOptions, member: string): Promise<number> {
  const { config, json = false, url = 'http://127.0.0.1:9947', wait = '0s' } = options;
  const waitMs = parseWait(wait);
  const client = config === undefined ? connectToRackwatch(url, member) : await connectToTargets(config, member);
  try {
    const result = await waitForYes(client, member, waitMs, json);
    process.stdout.write(json ? `${JSON.stringify(result, null, 2)}\n` : render(result));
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

async function waitForYes(
  client: Client,
  member: string,
  waitMs: number,
  isQuiet: boolean,
): Promise<PreflightResponse> {
  const endMs = performance.now() + waitMs;
  let printedReasons = '';
  for (;;) {
    const result = await client.ask().catch((error: unknown) => unknownResult(member, error));
    const remainingMs = endMs - performance.now();
    if (result.answer === 'yes' || remainingMs <= 0) return result;
    const reasons = enumerate(result.reasons.map(({ text }) => text));
    if (!isQuiet && reasons !== printedReasons) process.stderr.write(`waiting because ${reasons}\n`);
    printedReasons = reasons;
    // Unlike `delay` of the engine, this timer keeps the process alive.
    await new Promise((resolve) => setTimeout(resolve, Math.min(RETRY_MS, remainingMs)));
  }
}

/** Rethrows the error if the member does not exist, because waiting cannot help. */
function unknownResult(member: string, error: unknown): PreflightResponse {
  if (codeOf(error) === 'not_found') throw error;
  const text = `rackwatch does not answer: ${describeError(error)}`;
  const reason = { when: 'now', isUnknown: true, text, check: 'RackwatchDown', thing: 'rackwatch' } as const;
  return { member, answer: 'unknown', reasons: [reason], moves: [], stops: [] };
}

function connectToRackwatch(address: string, member: string): Client {
  const { authorization, url } = splitUrlCredentials(address);
  if (!URL.canParse(url) || !/^https?:/.test(url))
    throw new Error(`--url ${url}: not an address like http://HOST:PORT`);
  const api = new JsonApi({ url, authorization: authorization === undefined ? undefined : () => authorization });
  const path = `/api/preflight?member=${encodeURIComponent(member)}`;
  return {
    ask: async () => (await api.get(path, AbortSignal.timeout(REQUEST_TIMEOUT_MS))) as PreflightResponse,
    close: () => api.close(),
  };
}

/** Uses a dynamic import, so that the sources are only loaded with `--config`. */
const connectToTargets = async (file: string, member: string): Promise<Client> =>
  (await import('./ask-targets.ts')).createDirectClient(file, member);

function render({ answer, member, moves, reasons, stops }: PreflightResponse): string {
  const headline = {
    yes: `yes: ${member} can be rebooted`,
    no: `no: ${member} cannot be rebooted now`,
    unknown: `unknown: not enough information to reboot ${member}`,
  }[answer];
  const impact = `${plural(moves.length, 'instance')} can move, ${stops.length} would stop until it is back`;
  const lines = [headline, ...reasons.map(describeReason), ...(moves.length + stops.length > 0 ? [impact] : [])];
  return lines.map((line) => `${line}\n`).join('');
}

const describeReason = ({ text, when }: ReasonResponse): string =>
  `  ${when === 'now' ? 'already' : 'without it'}: ${text}`;
