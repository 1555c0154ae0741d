import { type ChildProcess, spawn } from 'node:child_process';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { codeOf } from '../../../src/engine/errors.ts';
import { IpmiClient } from '../../../src/protocols/ipmi/index.ts';
import { udpTransport } from '../../../src/protocols/ipmi/transport.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';

/** Port of fakebmc, an independent BMC in Python that supports SHA-1 and few commands. */
const PORT = 26_623;
const chassisStatus = { netFn: 0, command: 0x01 };
const deadline = () => AbortSignal.timeout(60_000);

describeLab('pyghmi', () => {
  let bmc: ChildProcess;
  const opened: IpmiClient[] = [];

  const open = (password: string, cipherSuite: 'auto' | 3 | 17 = 'auto'): IpmiClient => {
    const credentials = { user: 'admin', password: () => password, privilege: 'administrator' } as const;
    const client = new IpmiClient({ transport: udpTransport('127.0.0.1', PORT), credentials, cipherSuite });
    opened.push(client);
    return client;
  };
  const ask = (client: IpmiClient): Promise<string> =>
    client.request(chassisStatus, deadline()).then(
      (data) => data.toString('hex'),
      (error: unknown) => codeOf(error),
    );

  beforeAll(async () => {
    bmc = spawn('fakebmc', ['--port', String(PORT)], { stdio: 'ignore' });
    const answers = async () => (await ask(open('password'))) === '000000';
    await until(answers, { what: 'fakebmc answers', timeoutMs: 60_000 });
  }, 90_000);

  afterEach(() => Promise.all(opened.splice(0).map((client) => client.close())));
  afterAll(() => void bmc?.kill());

  test.each(['auto', 3] as const)('suite %s: reads the same as ipmitool', async (suite) => {
    expect(await ask(open('password', suite))).toBe('000000');
    const ipmitool = ['-I', 'lanplus', '-C', '3', '-H', '127.0.0.1', '-p', String(PORT), '-U', 'admin'];
    expect(await run('ipmitool', [...ipmitool, '-P', 'password', 'chassis', 'power', 'status'])).toContain('off');
  });

  test('an unknown command is unsupported', async () => {
    const asked = open('password').request({ netFn: 10, command: 0x40 }, deadline());
    expect(await asked.catch(codeOf)).toBe('unsupported');
  });

  test('reports a wrong password and a missing suite, and does not crash the BMC', async () => {
    expect(await ask(open('wrong'))).toBe('auth');
    expect(await ask(open('password', 17))).toBe('unsupported');
    expect(await ask(open('password'))).toBe('000000');
    expect(bmc.exitCode).toBeNull();
  });
});
