import { fileURLToPath } from 'node:url';
import * as z from 'zod';
import { asFailure, describeExit, Failure, NotYet, parseJson, retry } from './attempts.ts';
import { readServer } from './cluster.ts';
import type { Run } from './run.ts';
import { isInstanceId } from './steps.ts';

const optionalText = z.string().optional();
const texts = z.array(z.object({ text: z.string() }));
const answerSchema = z.object({
  member: z.string(),
  answer: z.string(),
  reasons: z.array(
    z.object({
      text: z.string(),
      remedy: optionalText,
      when: optionalText,
      thing: optionalText,
      isLoginRefused: z.boolean().optional(),
    }),
  ),
  conditions: texts,
  notes: texts,
  moves: z.array(z.unknown()),
  stops: z.array(z.string()),
  units: z.array(z.object({ thing: z.string(), works: z.boolean() })),
  unrequestedStops: z.array(z.string()),
  identity: z.object({
    isSimulated: z.boolean(),
    server: optionalText,
    macAddresses: z.array(z.string()).optional(),
    certificate: optionalText,
    cephFsid: optionalText,
    osds: z.array(z.object({ id: z.number(), host: optionalText, address: optionalText })),
  }),
});

export type Answer = z.infer<typeof answerSchema>;

/** The last attempt of `preflight` can begin just before its `--wait` is over, and take five minutes. */
const LAST_ATTEMPT_MS = 330_000;
const MIN_SLICE_MS = 30_000;

type Caller = Pick<Run, 'host' | 'options'>;

const describeReasons = ({ reasons }: Answer): string =>
  reasons.map(({ remedy, text }) => (remedy ? `${text} (${remedy})` : text)).join('; ');

/** The command finds the address and the login of rackwatch. One in the PATH can be a wrapper for a container. */
async function callPreflight({ host, options }: Caller, member: string, waitMs = 0, expected: readonly string[] = []) {
  const ownProgram = [process.execPath, fileURLToPath(new URL('../main.js', import.meta.url))];
  const command = [
    ...(host.isInstalled('rackwatch') ? ['rackwatch'] : ownProgram),
    ...['preflight', member, '--json', '--wait', `${Math.ceil(waitMs / 1000)}s`],
    ...(expected.length > 0 ? ['--expect', expected.map(encodeURIComponent).join(',')] : []),
    ...options.source,
  ];
  const exit = await host.run(command, waitMs + LAST_ATTEMPT_MS);
  if (exit.stdout.trim() === '') throw new Failure(describeExit(exit));
  const answer = parseJson(answerSchema, exit.stdout, 'the output of rackwatch preflight');
  if (answer.reasons[0]?.isLoginRefused) throw new Failure(describeReasons(answer));
  return answer;
}

/** Only the client could list the members. But for an unknown name, `preflight` lists them in its error. */
const askAboutAny = (caller: Caller): Promise<Answer> =>
  callPreflight(caller, caller.options.members[0] ?? '.').catch((error: unknown) => {
    const [, member] = /there are: ([\w.][\w.-]*)/.exec(asFailure(error).message) ?? [];
    if (member === undefined) throw error;
    return callPreflight(caller, member);
  });

/** The client of the server that rackwatch reports. On Ubuntu, `lxc` can be a stub that installs LXD when it runs. */
export async function chooseClient(caller: Caller & Pick<Run, 'output'>): Promise<string> {
  const { host, options, output } = caller;
  if (options.client || !host.isInstalled('lxc')) return options.client ?? 'incus';
  let printed = '';
  return retry(host, options['dry-run'] ? 0 : options.waitMs, async () => {
    const answer = await askAboutAny(caller);
    refuseDemo(answer);
    const { identity } = answer;
    if (identity.server) return identity.server === 'incus' ? 'incus' : 'lxc';
    // The earlier run can have stopped rackwatch.
    if (options.resume && !host.isInstalled('incus')) return 'lxc';
    const cause = `the client is unknown without --client: ${describeReasons(answer)}`;
    if (cause !== printed && !options['dry-run']) output.info(`waiting because ${cause}`);
    printed = cause;
    throw new NotYet(cause);
  });
}

/** The list of instances shows a crash like a requested stop. rackwatch follows the events. Empty if it is silent. */
export async function listUnrequestedStops(run: Run, member: string): Promise<readonly string[]> {
  const answer = await callPreflight(run, member).catch(asFailure);
  const isKnown = !(answer instanceof Failure) && run.certificates.has(answer.identity.certificate ?? '');
  return isKnown ? answer.unrequestedStops : [];
}

function refuseDemo({ identity }: Answer): void {
  if (identity.isSimulated) throw new Failure('the answer is from the demo, whose cluster is simulated. See --url');
}

/** @throws if the answer is about another cluster, or is a yes that does not prove its cluster */
async function verifyCluster({ api, certificates, client }: Run, { answer, identity }: Answer): Promise<void> {
  const watched = identity.certificate;
  // Only a yes rests on new data, so another answer can still have the certificate from before a renewal.
  if (answer !== 'yes' && (watched === undefined || certificates.has(watched))) return;
  if (!watched) throw new Failure('rackwatch does not report which cluster it watches');
  const own = (await readServer(api)).environment.certificate_fingerprint;
  certificates.add(own);
  if (watched === own) return;
  const difference = `its certificate is ${watched.slice(0, 12)}, not ${own.slice(0, 12)}`;
  throw new Failure(`rackwatch watches another cluster than ${client} would change: ${difference}. See --url`);
}

/** Waits for any answer, also a no, that is about the cluster of the client. */
export async function requireSameCluster(run: Run, member: string): Promise<void> {
  await waitFor(run, { member, limitMs: run.options.waitMs }, ({ identity }) => identity.certificate !== undefined);
}

interface Question {
  readonly member: string;
  readonly limitMs: number;
  /** Ids that must work on the member. */
  readonly expected?: readonly string[];
}

export const waitForYes = (run: Run, question: Question): Promise<Answer> =>
  waitFor(run, question, ({ answer }) => answer === 'yes');

/** An instance that would prevent the next evacuation, such as a new ephemeral one, is no fault. */
export const waitForRecovery = (run: Run, question: Question): Promise<unknown> =>
  waitFor(run, question, ({ reasons }) =>
    reasons.every(({ thing = '', when }) => when === 'then' && isInstanceId(thing)),
  );

async function waitFor(run: Run, { expected = [], limitMs, member }: Question, accepts: (answer: Answer) => boolean) {
  const startMs = run.host.monotonic();
  let [sliceMs, printed] = [0, ''];
  for (;;) {
    const answer = await callPreflight(run, member, sliceMs, expected);
    refuseDemo(answer);
    await verifyCluster(run, answer);
    if (accepts(answer)) return answer;
    const elapsedMs = run.host.monotonic() - startMs;
    if (elapsedMs >= limitMs) {
      printNotes(run, answer);
      throw new Failure(describeReasons(answer));
    }
    const causes = answer.reasons.map(({ text }) => text).join('; ');
    if (causes !== printed) run.output.info(`${member}: waiting because ${causes}`);
    printed = causes;
    // The slices grow, because with `--config` each call logs in to all systems again. A yes ends a slice at once.
    sliceMs = Math.min(Math.max(MIN_SLICE_MS, elapsedMs), limitMs - elapsedMs);
  }
}

const MAX_NOTES = 20;

export function printYes(run: Run, yes: Answer): void {
  const [{ output }, { conditions, member, moves, stops }] = [run, yes];
  output.info(
    `${member}: yes. Instances that move: ${moves.length}; that stop until it is back: ${stops.join(', ') || 'none'}`,
  );
  for (const { text } of conditions) output.info(`${member}: holds: ${text}`);
  printNotes(run, yes);
}

function printNotes({ output }: Run, { member, notes }: Answer): void {
  for (const { text } of notes.slice(0, MAX_NOTES)) output.info(`${member}: note: ${text}`);
}
