import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { script } from './lab.ts';
import { install, record } from './ordinary-work/watch.ts';
import type { Rackwatch } from './rackwatch.ts';

const slow = { timeout: 600_000 };

/** No receiver, no derived probes, no site, and the instances with BusyBox, curl and GNU wget. */
const answers = ['', 'n', '', 'db app proxy'];

/** Common reasons why instances have no internet. It continues with the server and the instances of `testSiteOutages`. */
export function testInternetOutages(release: 'lxd' | '6' | '7'): void {
  const run = async (file: string, args: readonly string[]) =>
    (await script('ordinary-work', file, { args: [release, ...args], timeoutMs: 600_000 })).trim();
  const step = (...args: string[]) => run('internet.sh', args);
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-internet-'));
  let rackwatch: Rackwatch;
  let output = '';
  const startDay = () => record(() => rackwatch.url);

  beforeAll(async () => {
    await step('build');
    const urls = ['--internet', 'a.example.net', '--internet', 'b.example.org'];
    // The least rights that a certificate can have.
    const token = await step('token', '--restricted', '--projects', 'default');
    const installation = install(['--full-access', '--token', token, ...urls], folder, { answers });
    output = installation.output;
    rackwatch = await installation.serve();
  }, 900_000);

  afterAll(async () => {
    await rackwatch?.stop();
    await step('remove');
    rmSync(folder, { recursive: true });
  });

  test('init suggests two instances, and all three programs pass, also on an error page', slow, async () => {
    expect(output).toMatch(/Instances to send them from \[\w+ \w+\]/);
    expect(output.match(/^✓ \w+ reaches the internet/gm)).toHaveLength(3);
    const day = startDay();
    await day.pass(6);
    expect([day.mails(), (await rackwatch.verdict()).sentence]).toEqual([[], 'All is well.']);
    expect(await (await fetch(`${rackwatch.url}/api/events`)).text()).not.toMatch(/Executing|not found/);
  });

  test.for([
    ["Docker's firewall drops forwarded packets", 'drop_forwarded', 'allow_forwarded', 'reach the internet'],
    ['ufw drops DNS', 'drop_dns', 'allow_dns', 'resolve names'],
    ['a new ACL rejects all traffic', 'add_acl', 'allow_egress', 'reach the internet'],
    ['the NAT rules are flushed', 'flush_nat', 'restart_network', 'reach the internet'],
    ['ip_forward is reset', 'stop_forwarding', 'start_forwarding', 'reach the internet'],
    ['dnsmasq has died', 'kill_dnsmasq', 'restart_network', 'resolve names'],
    ['the upstream DNS server is gone', 'stop_name_server', 'restart_name_server', 'resolve names'],
    ['the MTU is too small', 'shrink_mtu', 'restore_mtu', 'reach the internet'],
    // This comes last, because the network keeps its IPv6.
    ['IPv4 is lost, and IPv6 works', 'lose_ipv4', 'allow_forwarded', 'reach the internet over IPv4'],
  ] as const)('if %s, there is one message', slow, async ([name, cause, repair, problem]) => {
    const day = startDay();
    await day.pass(1, 60);
    await step(cause);
    let seconds = 0;
    const startedAtMs = Date.now();
    for (; !day.outage('instance') && seconds < 600; seconds += 30) await day.pass(0.5, 30);
    process.stdout.write(
      `${name}: an outage after ${seconds} s of skipped time and ${Math.round((Date.now() - startedAtMs) / 1000)} s of real time\n`,
    );
    expect(day.outage('instance')).toMatch(new RegExp(`title="3 instances on \\w+br9 can't ${problem}`));
    // BusyBox's TLS helper must not outlive a request that has timed out.
    await step('wait_for_requests');
    await step(repair);
    expect(day.outage('instance')).toMatch(problem === 'resolve names' ? 'firewall allows DNS' : 'ACL');
    await day.pass(10);
    expect(day.mails()).toEqual([expect.stringMatching(/^critical instance/), expect.stringMatching(/^resolved /)]);
    expect(await step('list_output_files')).toBe('');
  });

  test.each([
    ['stop -f', 'start', 'it is not running'],
    ['pause', 'start', 'it is frozen'],
  ])('after "%s", its probes are not monitored, and nothing is sent', slow, async (halt, resume, reason) => {
    const day = startDay();
    await step('client', ...halt.split(' '), 'db');
    await day.pass(8, 60);
    expect(JSON.stringify(await rackwatch.verdict())).toContain(reason);
    await step('client', resume, 'db');
    await day.pass(4, 60);
    expect(day.mails()).toEqual([]);
  });
}
