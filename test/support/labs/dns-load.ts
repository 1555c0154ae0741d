import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { addressOf, folder, type Member, type Program } from './services.ts';

const queries = { unbound: 'a.static.test A\n', nsd: 'www.lab.example A\n' };

/** Results of DNS clients. */
interface Answers {
  readonly sent: number;
  /** Queries without a response within five seconds. */
  readonly lost: number;
  /** 99th percentile of the response time. */
  readonly p99Ms: number;
}

/** Runs a function while dnsperf sends queries at this rate. */
export async function underLoad<T>(
  { member, perSecond, program }: { program: Program; member: Member; perSecond: number },
  work: () => Promise<T>,
): Promise<Answers & { readonly result: T }> {
  const file = join(folder, `${program}-queries`);
  writeFileSync(file, queries[program]);
  const argv = ['-v', '-s', addressOf(program, member), '-d', file, '-Q', String(perSecond), '-l', '86400'];
  const dnsperf = spawn('dnsperf', argv, { stdio: ['ignore', 'pipe', 'inherit'] });
  const milliseconds: number[] = [];
  const totals = new Map<string, number>();
  const lines = createInterface(dnsperf.stdout).on('line', (line) => {
    const response = /^> \S+ \S+ \S+ ([\d.]+)$/.exec(line);
    if (response) milliseconds.push(Number(response[1]) * 1000);
    const total = /^ {2}Queries (sent|lost): +(\d+)/.exec(line);
    if (total) totals.set(total[1] ?? '', Number(total[2]));
  });
  const end = once(lines, 'close');
  try {
    const result = await work();
    dnsperf.kill('SIGINT');
    await end;
    const p99Ms = milliseconds.toSorted((a, b) => a - b)[Math.floor(milliseconds.length * 0.99)] ?? Number.NaN;
    return { result, sent: totals.get('sent') ?? 0, lost: totals.get('lost') ?? Number.NaN, p99Ms };
  } finally {
    dnsperf.kill('SIGKILL');
  }
}
