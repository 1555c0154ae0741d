import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { formatLocalTime } from '../../telemetry/local-time.ts';
import { REHEARSAL_CLUSTER } from '../configure/additions.ts';
import { packages } from '../configure/debian.ts';
import type { Receiver } from '../configure/receivers.ts';
import { TEST_LABEL, TEST_TIMEOUT_SECONDS } from '../configure/routes.ts';
import type { Host } from '../host.ts';
import { print } from '../print.ts';
import type { Alert, Alertmanager } from '../rehearse/alertmanager.ts';
import { createProofs } from '../rehearse/proof.ts';

const POLL_MS = 250;
const TIMEOUT_MS = TEST_TIMEOUT_SECONDS * 1000;

/** The route of the test has no delay and no quiet hours. A second lets Alertmanager start the notification. */
const testRoute = { minDelayMs: 1000, maxDelayMs: 1000, reasonToSkip: undefined };

/** Tests one receiver at a time, because Alertmanager before 0.27 counts per integration. @returns whether all accept */
export async function testReceivers(receivers: readonly Receiver[], alertmanager: Alertmanager, host: Host) {
  let areAccepted = true;
  for (const { name } of receivers) {
    print(`  Sending a test notification to ${name} (up to ${TEST_TIMEOUT_SECONDS} s)`);
    const startMs = Date.now();
    const { channel, mark } = await sendTest(alertmanager, name);
    if (mark === '✓') {
      print(`✓ ${name} accepted the test notification`);
      continue;
    }
    areAccepted = false;
    const cause = mark === 'muted' ? 'a silence in Alertmanager mutes it' : await findCause(host, channel, startMs);
    if (cause || mark === '✗') print(`✗ ${name} did not accept the test notification${cause ? `: ${cause}` : ''}`);
    else
      print(
        `? ${name}: could not confirm delivery, because Alertmanager's counters also include other undelivered notifications`,
      );
  }
  return areAccepted;
}

const createAlert = (receiver: string, id: string): Omit<Alert, 'endsAt'> => ({
  startsAt: new Date().toISOString(),
  labels: {
    alertname: 'Outage',
    severity: 'critical',
    outage: id,
    cluster: REHEARSAL_CLUSTER,
    rehearsal: id,
    [TEST_LABEL]: receiver,
  },
  annotations: {
    summary: 'Test message from rackwatch',
    description: 'This is only a test, and there is nothing to do. An outage will reach you in the same way.',
    last_seen_local: formatLocalTime(Date.now()),
  },
});

async function sendTest(alertmanager: Alertmanager, receiver: string) {
  const id = randomUUID();
  const alert = createAlert(receiver, id);
  const sendWithExpiryIn = (ms: number) =>
    alertmanager.send({ ...alert, endsAt: new Date(Date.now() + ms).toISOString() });
  const integrations = await alertmanager.integrations();
  const before = await alertmanager.read(id);
  // It expires before Alertmanager would repeat a failed test, which would count against the next receiver.
  await sendWithExpiryIn(TIMEOUT_MS * 0.75);
  const start = performance.now();
  const { isSuppressed, receivers } = await alertmanager.read(id);
  const tested = integrations
    .filter((one) => receivers.includes(one.receiver))
    .map((one) => ({ ...one, ...testRoute }));
  const [proof] = createProofs(tested, integrations, before);
  if (!proof) throw new Error(`Alertmanager has no route for the test of ${receiver}`);
  let mark = isSuppressed ? 'muted' : '–';
  while (mark === '–' && performance.now() - start < TIMEOUT_MS * 1.5) {
    await sleep(POLL_MS);
    const elapsedMs = performance.now() - start;
    mark = proof.judge(await alertmanager.read(id), elapsedMs)?.mark ?? '–';
  }
  await sendWithExpiryIn(0);
  return { mark, channel: receivers[0] ?? receiver };
}

/** The log can have secret URLs and the responses of servers, so only these phrases are shown. */
const causes: readonly (readonly [RegExp, string])[] = [
  [/status code:? (\d{3})\b/, 'the server returned HTTP $1'],
  [/proxyconnect tcp/, 'the proxy cannot be reached'],
  [/": (Proxy Authentication Required|Unauthorized|Forbidden)/, 'the proxy returned "$1"'],
  [/unknown authority/, 'its certificate is not trusted; is ca-certificates installed?'],
  [/x509: /, 'its certificate is not valid'],
  [/HTTP response to HTTPS client|does not advertise the STARTTLS/, 'the server does not support TLS'],
  [/dial tcp: lookup /, 'the server name cannot be resolved'],
  [/connection refused|no route to host|network is unreachable/, '$&'],
  [/(?:auth|command): ([45]\d\d) /, 'the mail server returned $1'],
  [/deadline exceeded|i\/o timeout/, `no answer after ${TEST_TIMEOUT_SECONDS} s`],
];

async function findCause(host: Host, channel: string, sinceMs: number): Promise<string | undefined> {
  const options = [`--unit=${packages.alertmanager}`, `--since=@${Math.floor(sinceMs / 1000)}`, '--output=cat'];
  const log = await host.run('journalctl', ...options).catch(() => '');
  const ownLines = log.split('\n').filter((line) => line.includes(`"${channel}/`) || line.includes(`=${channel} `));
  for (const [pattern, text] of causes) {
    const [phrase] = pattern.exec(ownLines.join('\n')) ?? [];
    if (phrase !== undefined) return phrase.replace(pattern, text);
  }
  return undefined;
}
