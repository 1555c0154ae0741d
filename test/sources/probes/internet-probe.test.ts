import { expect, test } from 'vitest';
import { SourceError } from '../../../src/engine/errors.ts';
import { createMemory } from '../../../src/engine/memory.ts';
import type { GuestOptions } from '../../../src/protocols/lxd/exec.ts';
import { guestPrograms, ipv4ByAddress } from '../../../src/protocols/probe/guest-programs.ts';
import { internet } from '../../../src/sources/probes/collectors/internet.ts';
import { InternetProbe } from '../../../src/sources/probes/internet-probe.ts';
import { createClock } from '../../demo/manual-clock.ts';

const URLS = ['http://a.example.net/', 'http://b.example.org/'];
const [CURL, GNU, BUSYBOX] = [0, 1, 2];

// Recorded with curl 7.88, GNU wget 1.21 and BusyBox 1.35, and shortened.
// biome-ignore format: one answer per line
test.each([
  [CURL, 28, 'curl: (28) Resolving timed out after 2000 milliseconds', 'resolve'],
  [CURL, 28, 'curl: (28) Connection timed out after 2001 milliseconds', 'connect'],
  [CURL, 7, "curl: (7) Failed to connect to 198.51.100.1 port 80 after 0 ms: Couldn't connect to server", 'connect'],
  [CURL, 139, '', 'unclear'],
  [GNU, 124, 'Resolving example.net (example.net)... ', 'resolve'],
  [GNU, 124, 'Connecting to 192.0.2.9:80... ', 'connect'],
  [GNU, 4, 'Connecting to 192.0.2.1:80... connected.\n  HTTP/1.1 500 Internal Server Error', 'answer'],
  [GNU, 1, "wget: unrecognized option '--no-config'\nBusyBox v1.35.0", 'unsuitable'],
  [BUSYBOX, 143, '', 'resolve'],
  [BUSYBOX, 143, 'Connecting to 192.0.2.9 (192.0.2.9:80)', 'connect'],
  [BUSYBOX, 143, 'Connecting to 192.0.2.1 (192.0.2.1:80)\n  HTTP/1.1 302 Found\nConnecting to 192.0.2.9', 'answer'],
  [BUSYBOX, 1, 'Connecting to a.example.net (192.0.2.131:443)\nwget: TLS error from peer (alert code 40): handshake failure', 'refusal'],
])('program %d with the exit code %d and %j means %s', (index, code, stderr, outcome) => {
  expect(guestPrograms[index]?.interpret(code, stderr)).toBe(outcome);
});

type Answer = { code: number; stdout?: string; stderr?: string };

/** An instance in which each program behaves like `guest.answer`. */
function startGuest(urls = URLS) {
  const clock = createClock();
  const runs: { command: readonly string[]; options: GuestOptions | undefined }[] = [];
  const guest = { status: 'Running', answer: (_: readonly string[]): Answer | Promise<Answer> => ({ code: 0 }) };
  const probe = new InternetProbe('p/web', urls, {
    async run(command, options) {
      runs.push({ command, options });
      return { stdout: '', stderr: '', ...(await guest.answer(command)) };
    },
    readStatus: async () => guest.status,
  });
  const start = () => {
    clock.advance(60_000);
    probe.start(clock, 45_000);
  };
  const result = () => probe.resultAt(clock.monotonic());
  async function round() {
    start();
    await probe.idle;
    return result();
  }
  return { clock, guest, probe, result, round, runs, start };
}

const throwing = (code: SourceError['code']) => () => Promise.reject(new SourceError(code, 'refused'));

test('a healthy round is one unprivileged program for each URL, without a shell or recorded output', async () => {
  const { clock, probe, round, runs } = startGuest();
  expect(await round()).toMatchObject({ failedRounds: 0, results: [{ hasPassed: true }, { hasPassed: true }] });
  clock.advance(30_000);
  probe.start(clock, 45_000);
  expect(runs.map(({ command }) => [command[0], command.at(-1)])).toEqual(URLS.map((url) => ['curl', url]));
  for (const { options } of runs) expect(options).toMatchObject({ user: 65534, 'record-output': false });
});

test('only rounds in which every URL fails count, and one answer starts the count again', async () => {
  const { guest, round } = startGuest();
  const counts = [];
  for (const failing of [URLS, URLS, URLS.slice(1), URLS]) {
    guest.answer = (command) => ({ code: failing.includes(command.at(-1) ?? '') ? 7 : 0 });
    counts.push((await round())?.failedRounds);
  }
  expect(counts).toEqual([1, 2, 0, 1]);
});

test.each([
  ['https', 0, false],
  ['https', 35, true],
  ['http', 0, true],
])('over %s, the exit code %d passes, and its answer is small: %s', async (scheme, code, isSmall) => {
  const { guest, round } = startGuest(URLS.map((url) => url.replace('http', scheme)));
  guest.answer = () => ({ code });
  expect(await round()).toMatchObject({ failedRounds: 0, results: [{ isSmall }, { isSmall }] });
});

/** Only IPv6 works. Like the real programs, curl falls back to it, and BusyBox prefers it. */
function withoutIpv4(command: readonly string[]): Answer {
  if (command.includes('-4')) return { code: 28 };
  return command.includes('--header') ? { code: 143, stderr: 'Connecting to 192.0.2.131:80' } : { code: 0 };
}

// Recorded with BusyBox 1.35.
const LOOKUP = 'Server:\t\t10.96.7.1\nAddress:\t10.96.7.1:53\n\nName:\ta.example.net\nAddress: 192.0.2.131\n\n';

const withBusyBox = (answer: (command: readonly string[]) => Answer) => (command: readonly string[]) => {
  if (command[0] === 'curl') return throwing('not_found')();
  if (command.includes('nslookup')) return { code: 0, stdout: LOOKUP };
  return command.includes('--no-hsts') ? { code: 1, stderr: 'unrecognized option' } : answer(command);
};

test.each([
  ['curl', (answer: (command: readonly string[]) => Answer) => answer],
  ['BusyBox', withBusyBox],
])('with %s, IPv4 is only required once it has worked', async (_, withProgram) => {
  const { guest, round } = startGuest();
  const failures = async () => (await round()).results.map(({ failure }) => failure);
  guest.answer = withProgram(withoutIpv4);
  expect(await failures()).toEqual([undefined, undefined]);
  guest.answer = withProgram(() => ({ code: 0 }));
  for (let count = 0; count < 10; count++) await round();
  guest.answer = withProgram(withoutIpv4);
  expect(await failures()).toEqual(['ipv4', 'ipv4']);
  guest.answer = withProgram(() => ({ code: 0 }));
  expect(await failures()).toEqual([undefined, undefined]);
});

test('an instance that only has IPv6 costs one program for each URL in most rounds', async () => {
  const { guest, round, runs } = startGuest();
  guest.answer = withoutIpv4;
  await round();
  runs.length = 0;
  await round();
  expect(runs).toHaveLength(2);
});

test('a restart of rackwatch does not forget that IPv4 had worked', async () => {
  const memory = createMemory();
  const collect = ({ clock, probe }: ReturnType<typeof startGuest>) => {
    const config = { min_age: 30_000, timeout: 30_000 };
    return internet.collect({ client: { fromInstances: [probe] }, clock, config, emit() {}, memory } as never);
  };
  await collect(startGuest());
  const restarted = startGuest();
  restarted.guest.answer = withoutIpv4;
  expect(await collect(restarted)).toMatchObject({
    internet: [{ failedRounds: 1, results: [{ failure: 'ipv4' }, { failure: 'ipv4' }] }],
  });
});

test.each(['', 'Name:\ta\nAddress: --post-file=/etc/passwd', 'Name:\ta\nAddress: 1.2.3.4.5', 'Address: 10.0.0.1'])(
  'the output %j of nslookup has no address',
  (stdout) => expect(ipv4ByAddress.parseLookup(stdout)).toBeUndefined(),
);

test("it finds BusyBox's wget, and then starts with it", async () => {
  const { guest, round, runs } = startGuest();
  guest.answer = withBusyBox(() => ({ code: 0 }));
  expect(await round()).toMatchObject({ failedRounds: 0, results: [{ hasPassed: true }, { hasPassed: true }] });
  runs.length = 0;
  await round();
  expect(runs.map(({ command }) => command.at(-1)).toSorted()).toEqual([
    ...Array(2).fill('http://192.0.2.131:80/'),
    ...URLS,
  ]);
});

test.each([
  ['stopped', 'Stopped', () => ({ code: 28 })],
  ['stopped', 'Frozen', throwing('protocol')],
  ['program', 'Running', throwing('not_found')],
  ['program', 'Running', () => ({ code: 139 })],
  ['rights', 'Running', throwing('forbidden')],
  ['unread', 'Running', throwing('timeout')],
])('the obstacle "%s" in an instance that is %s is no failure', async (kind, status, answer) => {
  const { guest, round } = startGuest();
  Object.assign(guest, { status, answer });
  expect(await round()).toMatchObject({ failedRounds: 0, obstacle: { kind } });
});

test('a request that hangs in a frozen instance gets no successor, and its timeout after the thaw does not count', async () => {
  const { guest, probe, result, runs, start } = startGuest();
  const thaws: (() => void)[] = [];
  guest.answer = () => new Promise((resolve) => thaws.push(() => resolve({ code: 28 })));
  for (let count = 0; count < 3; count++) start();
  expect([runs.length, result()?.obstacle?.kind]).toEqual([2, 'unread']);
  guest.answer = () => ({ code: 28 });
  for (const thaw of thaws) thaw();
  await probe.idle;
  expect(result()).toMatchObject({ failedRounds: 0, obstacle: { kind: 'unread' } });
});

test('a first round that still runs has no result', async () => {
  const { probe, result, start } = startGuest();
  start();
  expect(result().obstacle?.kind).toBe('unread');
  await probe.idle;
  expect(result().obstacle).toBeUndefined();
});

test('only the second refusal in a row shows that the rights are gone', async () => {
  const { guest, round } = startGuest();
  await round();
  guest.answer = throwing('forbidden');
  expect([await round(), await round()].map(({ obstacle }) => obstacle?.kind)).toEqual(['unread', 'rights']);
});
