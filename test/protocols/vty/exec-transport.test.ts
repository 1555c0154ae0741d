import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import * as commands from '../../../src/protocols/vty/commands.ts';
import { type Exec, ExecTransport } from '../../../src/protocols/vty/exec-transport.ts';
import { splitOutput, type VtyshResult } from '../../../src/protocols/vty/vtysh-output.ts';
import { until } from '../../support/eventually.ts';

const separator = 'FRRouting 8.4.4 (frr01) on Linux(6.1.0).\nCopyright 1996-2005 Kunihiro Ishiguro, et al.\n';

/** A simulated vtysh that runs commands in sequence and stops at the first failure. */
class FakeExec implements Exec {
  readonly runs: string[][] = [];
  version = separator;
  failing: Record<string, [stdout: string, stderr: string]> = {};
  hold: Promise<void> | undefined;

  async run(argv: readonly string[]): Promise<VtyshResult> {
    const commands = argv.filter((_, index) => argv[index - 1] === '-c');
    this.runs.push(commands.filter((command) => command !== 'show version'));
    await this.hold;
    let stdout = '';
    for (const command of commands) {
      const failure = this.failing[command];
      if (failure) return { code: 1, stdout: stdout + failure[0], stderr: failure[1] };
      stdout += command === 'show version' ? this.version : `{"command":"${command}"}\n`;
    }
    return { code: 0, stdout, stderr: '' };
  }
}

const cycle = () => new AbortController().signal;
const replyTo = (command: string) => `{"command":"${command}"}\n`;
const bothCommands = [commands.showBgpInstances, commands.showVrrp];

test('the commands of the previous cycle are sent in one run', async () => {
  const exec = new FakeExec();
  const transport = new ExecTransport(exec);
  const runBoth = async () => {
    const signal = cycle();
    for (const command of bothCommands) expect((await transport.run(command, signal)).text).toBe(replyTo(command.text));
  };
  await runBoth();
  expect(exec.runs).toEqual([[], ['show bgp vrfs json'], ['show vrrp json']]);
  exec.runs.length = 0;
  await runBoth();
  await runBoth();
  expect(exec.runs).toEqual([
    ['show bgp vrfs json', 'show vrrp json'],
    ['show bgp vrfs json', 'show vrrp json'],
  ]);
});

test('a failed command does not affect others, and a stopped daemon only affects its own commands', async () => {
  const exec = new FakeExec();
  const transport = new ExecTransport(exec);
  exec.failing = {
    'show bfd peers json': ['', 'bfdd is not running\n'],
    'show vrf': ['% Unknown command: show vrf\n', ''],
  };
  const signal = cycle();
  const requested = [commands.showBfdPeers, commands.showBfdCounters, commands.showVrfs, commands.showVrrp];
  const [peers, counters, vrfs, vrrp] = await Promise.allSettled(
    requested.map((command) => transport.run(command, signal)),
  );
  expect(peers).toMatchObject({ reason: { code: 'connect', message: 'bfdd is not running' } });
  expect(counters).toMatchObject({ reason: { code: 'connect' } });
  expect(vrfs).toMatchObject({ reason: { code: 'unsupported' } });
  expect(vrrp).toMatchObject({ value: { text: replyTo('show vrrp json') } });
});

test('detects an upgrade of FRR', async () => {
  const exec = new FakeExec();
  const transport = new ExecTransport(exec);
  expect((await transport.run(commands.showVrrp, cycle())).build.name).toBe('8.4.4');
  exec.version = separator.replace('8.4.4', '10.3');
  const reply = await transport.run(commands.showVrrp, cycle());
  expect([reply.text, reply.build.version]).toEqual([replyTo('show vrrp json'), [10, 3, 0]]);
});

test('no second vtysh is started while the first one runs', async () => {
  const exec = new FakeExec();
  const transport = new ExecTransport(exec);
  await transport.run(commands.showVrrp, cycle());
  let release = () => {};
  exec.hold = new Promise((resolve) => {
    release = resolve;
  });
  exec.runs.length = 0;
  for (let round = 0; round < 3; round++) {
    const shortCycle = new AbortController();
    const pending = transport.run(commands.showVrrp, shortCycle.signal);
    setTimeout(() => shortCycle.abort(), 5);
    await expect(pending).rejects.toMatchObject({ code: 'timeout' });
  }
  expect(exec.runs).toHaveLength(1);
  release();
  exec.hold = undefined;
  await until(async () => (await transport.run(commands.showVrrp, cycle())).text, { what: 'vtysh runs again' });
  expect(exec.runs.length).toBeGreaterThan(1);
});

test('separates the replies of a run, whatever JSON they contain', async () => {
  const replies = fc.array(
    fc.json().map((json) => `${json}\n`),
    { maxLength: 6 },
  );
  await fc.assert(
    fc.property(replies, (texts) => {
      const stdout = separator + texts.map((reply) => reply + separator).join('');
      expect(splitOutput({ code: 0, stdout, stderr: '' }, separator, texts.length)).toEqual({ replies: texts });
      const truncated = { code: 0, stdout: stdout.slice(0, -1), stderr: '' };
      if (texts.length > 0) expect(() => splitOutput(truncated, separator, texts.length)).toThrow('truncated');
    }),
  );
});

test('reports unexpected output', () => {
  expect(() => splitOutput({ code: 127, stdout: '', stderr: 'sh: vtysh: not found' }, separator, 1)).toThrow(
    'not found',
  );
  expect(splitOutput({ code: 0, stdout: 'other', stderr: '' }, separator, 1)).toBeUndefined();
  expect(() => splitOutput({ code: 0, stdout: separator + separator, stderr: '' }, separator, 2)).toThrow('truncated');
  expect(() => splitOutput({ code: 1, stdout: separator + separator + separator, stderr: '' }, separator, 1)).toThrow(
    'after its last',
  );
});

test.each([
  ['bfdd is not running\n', '', 'connect', 'bfdd is not running'],
  ['', '% VRF RED not found\n', 'protocol', '% VRF RED not found'],
  ['', '{"bgpNoSuchNeighbor":true}\n', 'unavailable', '{"bgpNoSuchNeighbor":true}'],
])('reports why a command failed, without the warning about vtysh.conf: %j %j', (stderr, stdout, code, message) => {
  const configurationWarning =
    "% Can't open configuration file /etc/frr/vtysh.conf due to 'No such file or directory'.\n";
  const result = { code: 1, stdout: separator + stdout, stderr: configurationWarning + stderr };
  expect(splitOutput(result, separator, 1)?.failure).toMatchObject({ code, message });
});

test.each(['stdout', 'stderr'])(
  'a wrapper that refuses an optional command on %s costs no other reply',
  async (stream) => {
    const exec = new FakeExec();
    const refusal = { code: 1, stdout: '', stderr: '', [stream]: 'not allowed' };
    const transport = new ExecTransport({
      run: async (argv) => (argv.includes('show ip forwarding') ? refusal : exec.run(argv)),
    });
    for (const signal of [cycle(), cycle()]) {
      const replies = [commands.showForwarding('ipv4'), ...bothCommands].map((command) =>
        transport.run(command, signal),
      );
      expect((await Promise.allSettled(replies)).map(({ status }) => status)).toEqual([
        'rejected',
        'fulfilled',
        'fulfilled',
      ]);
    }
  },
);
