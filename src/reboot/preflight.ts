import { fileURLToPath } from 'node:url';
import * as z from 'zod';
import type { IdentityResponse } from '../http/responses/preflight.ts';
import { describeExit, Failure, parseJson } from './attempts.ts';
import { readServer } from './cluster.ts';
import type { Run } from './run.ts';

const optionalText = z.string().optional();
const texts = z.array(z.object({ text: z.string() }));
const answerSchema = z.object({
  member: z.string(),
  answer: z.string(),
  reasons: z.array(z.object({ text: z.string(), remedy: optionalText })),
  conditions: texts,
  notes: texts,
  moves: z.array(z.unknown()),
  stops: z.array(z.string()),
  units: z.array(z.object({ thing: z.string(), works: z.boolean() })),
  identity: z
    .object({
      isSimulated: z.boolean(),
      certificate: optionalText,
      cephFsid: optionalText,
      osds: z.array(z.object({ id: z.number(), host: optionalText, address: optionalText })),
    })
    .optional(),
});

type Answer = z.infer<typeof answerSchema>;
export type Yes = Answer & { readonly identity: IdentityResponse };

/** The last attempt of `preflight` can begin just before its `--wait` is over, and take five minutes. */
const LAST_ATTEMPT_MS = 330_000;
const MIN_SLICE_MS = 30_000;

/** The command finds the address and the login of rackwatch. One in the PATH can be a wrapper for a container. */
async function callPreflight({ host, options }: Run, member: string, waitMs: number, expected: readonly string[]) {
  const ownProgram = [process.execPath, fileURLToPath(new URL('../main.js', import.meta.url))];
  const command = [
    ...(host.isInstalled('rackwatch') ? ['rackwatch'] : ownProgram),
    ...['preflight', member, '--json', '--wait', `${Math.ceil(waitMs / 1000)}s`],
    ...(expected.length > 0 ? ['--expect', expected.map(encodeURIComponent).join(',')] : []),
    ...options.source,
  ];
  const exit = await host.run(command, waitMs + LAST_ATTEMPT_MS);
  if (exit.stdout.trim() === '') throw new Failure(describeExit(exit));
  return parseJson(answerSchema, exit.stdout, 'the output of rackwatch preflight');
}

/** @throws if the answer is about another cluster, or is a yes that does not prove its cluster */
async function verifyCluster({ api, certificates, options }: Run, { answer, identity }: Answer): Promise<void> {
  if (identity?.isSimulated) throw new Failure('the answer is from the demo, whose cluster is simulated. See --url');
  const watched = identity?.certificate;
  // Only a yes rests on new data, so another answer can still have the certificate from before a renewal.
  if (answer !== 'yes' && (watched === undefined || certificates.has(watched))) return;
  if (!watched) throw new Failure('rackwatch does not report which cluster it watches. Upgrade and restart it');
  const own = (await readServer(api)).environment.certificate_fingerprint;
  certificates.add(own);
  if (watched === own) return;
  const difference = `its certificate is ${watched.slice(0, 12)}, not ${own.slice(0, 12)}`;
  throw new Failure(`rackwatch watches another cluster than ${options.client} would change: ${difference}. See --url`);
}

/** Waits for any answer, also a no, that is about the cluster of the client. */
export async function requireSameCluster(run: Run, member: string): Promise<void> {
  await waitFor(run, { member, limitMs: run.options.waitMs }, ({ identity }) => identity?.certificate !== undefined);
}

interface Question {
  readonly member: string;
  readonly limitMs: number;
  /** Ids that must work on the member. */
  readonly expected?: readonly string[];
}

export const waitForYes = (run: Run, question: Question): Promise<Yes> =>
  waitFor(run, question, ({ answer }) => answer === 'yes');

async function waitFor(run: Run, { expected = [], limitMs, member }: Question, accepts: (answer: Answer) => boolean) {
  const startMs = run.host.monotonic();
  let [sliceMs, printed] = [0, ''];
  for (;;) {
    const answer = await callPreflight(run, member, sliceMs, expected);
    await verifyCluster(run, answer);
    const { identity, reasons } = answer;
    if (identity && accepts(answer)) return { ...answer, identity };
    const elapsedMs = run.host.monotonic() - startMs;
    if (elapsedMs >= limitMs) {
      printNotes(run, answer);
      throw new Failure(reasons.map(({ remedy, text }) => (remedy ? `${text} (${remedy})` : text)).join('; '));
    }
    const causes = reasons.map(({ text }) => text).join('; ');
    if (causes !== printed) run.output.info(`${member}: waiting because ${causes}`);
    printed = causes;
    // The slices grow, because with `--config` each call logs in to all systems again. A yes ends a slice at once.
    sliceMs = Math.min(Math.max(MIN_SLICE_MS, elapsedMs), limitMs - elapsedMs);
  }
}

const MAX_NOTES = 20;

export function printYes(run: Run, yes: Yes): void {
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
