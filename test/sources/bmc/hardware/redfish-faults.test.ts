import { afterEach, describe, expect, test } from 'vitest';
import { codeOf, describeError } from '../../../../src/engine/errors.ts';
import type { RedfishBmcOptions } from '../../../../src/sources/bmc/hardware/redfish-bmc.ts';
import { type RedfishFake, startRedfish } from '../../../support/fakes/bmc/redfish.ts';
import { deadline, PASSWORD } from '../../../support/fakes/bmc/simulated.ts';

let running: RedfishFake | undefined;
afterEach(() => running?.close());
const start = async (options?: Partial<RedfishBmcOptions>): Promise<RedfishFake> => {
  running = await startRedfish(options);
  return running;
};

const failure = async (work: Promise<unknown>) => {
  const error = await work.then(
    () => 'it did not fail',
    (reason: unknown) => reason,
  );
  return { code: codeOf(error), text: describeError(error) };
};

describe('a BMC with invalid responses', () => {
  const status = (code: number) => (response: { writeHead(code: number): { end(): void } }) =>
    void response.writeHead(code).end();

  test.each([401, 403])('HTTP %i for a resource is a missing right, which the error names', async (code) => {
    const { bmc, faults } = await start();
    faults.set('/redfish/v1/Chassis/1/Power', status(code));
    expect(await failure(bmc.powerSupplies(deadline()))).toEqual({
      code: 'forbidden',
      text: expect.stringMatching(/Chassis\/1\/Power.*privilege Login/),
    });
  });

  const MessageId = 'Base.1.8.PasswordChangeRequired';
  const details = (Message: string) => ({ '@Message.ExtendedInfo': [{ MessageId, Message }] });
  const credentials = Buffer.from(`monitor:${PASSWORD}`).toString('base64');

  test.each([
    ['its details', { error: { message: 'Error', ...details('Change the password.') } }, 'Change the password.'],
    ['details at the top level', details('Change\n\u001bit.'), 'Change it.'],
    ['only a summary', { error: { message: 'The account is locked.' } }, 'The account is locked.'],
    ['the password', details(`${PASSWORD} has expired.`), MessageId],
    ['the encoded login', details(`Basic ${credentials} has expired.`), MessageId],
  ])("HTTP 403 with %s shows the BMC's own message, and no secret", async (_what, body, message) => {
    const { bmc, faults } = await start();
    faults.set('/redfish/v1/Chassis', (response) => void response.writeHead(403).end(JSON.stringify(body)));
    expect(await failure(bmc.identity(deadline()))).toEqual({
      code: 'forbidden',
      text: `GET /redfish/v1/Chassis: permission denied (403): the BMC says "${message}"`,
    });
  });

  test("a rejected session login shows the BMC's own message", async () => {
    const { bmc, faults } = await start({ authentication: 'session' });
    const body = JSON.stringify(details('Change the password.'));
    faults.set('/redfish/v1/SessionService/Sessions', (response) => void response.writeHead(403).end(body));
    expect((await failure(bmc.identity(deadline()))).text).toContain('(403): the BMC says "Change the password."');
  });

  test('HTTP 403 for a feature without a licence is unsupported', async () => {
    const { bmc, faults } = await start();
    faults.set(
      '/redfish/v1/Chassis/1/Power',
      (response) => void response.writeHead(403).end('{"MessageId":"SMC.1.0.OemLicenseNotPassed"}'),
    );
    expect(await failure(bmc.powerSupplies(deadline()))).toEqual({
      code: 'unsupported',
      text: expect.stringMatching(/licence/),
    });
  });

  test('HTTP 404 for a resource means that the BMC does not offer it', async () => {
    const { bmc, faults } = await start();
    faults.set('/redfish/v1/Chassis/1/Power', status(404));
    expect(await bmc.power(deadline())).toEqual({});
    expect(await bmc.powerSupplies(deadline())).toEqual([]);
    expect((await bmc.sensors(deadline())).sensors).toHaveLength(25);
  });

  test('reports a wrong password without printing it', async () => {
    const { bmc } = await start({ password: () => 'wrong-secret' });
    const reported = await failure(bmc.sensors(deadline()));
    expect(reported).toEqual({ code: 'auth', text: expect.stringContaining('401') });
    expect(reported.text).not.toContain('wrong-secret');
  });

  test.each([
    ['a web page', '<html>', 'protocol'],
    ['cut JSON', '{"a":', 'protocol'],
    ['a list', '[]', 'protocol'],
  ])('%s', async (_, body, code) => {
    const { bmc, faults } = await start();
    faults.set('/redfish/v1/Chassis/1/Thermal', (response) => void response.end(body));
    expect((await failure(bmc.sensors(deadline()))).code).toBe(code);
  });

  test('a truncated response', async () => {
    const { bmc, faults } = await start();
    faults.set('/redfish/v1/Chassis/1/Thermal', (response) => {
      response.writeHead(200, { 'content-length': '1000' });
      response.write('{');
      setImmediate(() => response.destroy());
    });
    expect((await failure(bmc.sensors(deadline()))).code).toBe('connect');
  });

  test('an endless response', async () => {
    const { bmc, faults } = await start({ maxBodyBytes: 50_000 });
    faults.set('/redfish/v1/Chassis/1/Thermal', (response) => void response.end('x'.repeat(100_000)));
    expect((await failure(bmc.sensors(deadline()))).code).toBe('too_large');
  });

  test('no response', async () => {
    const { bmc, faults } = await start();
    faults.set('/redfish/v1/Chassis/1/Thermal', () => {});
    expect((await failure(bmc.sensors(AbortSignal.timeout(300)))).code).toBe('timeout');
  });

  test('closing aborts active requests', async () => {
    const fake = await start();
    fake.faults.set('/redfish/v1/Chassis/1/Thermal', () => {});
    const reading = failure(fake.bmc.sensors(deadline()));
    await expect.poll(() => fake.log.at(-1)).toBe('GET /redfish/v1/Chassis/1/Thermal');
    await fake.bmc.close();
    expect((await reading).code).toBe('closed');
  });

  test('HTTP 503', async () => {
    const { bmc, faults } = await start();
    faults.set('/redfish/v1/Chassis/1/Thermal', status(503));
    expect((await failure(bmc.sensors(deadline()))).code).toBe('unavailable');
  });
});

describe('sessions', () => {
  test('one session is opened, used for everything, and deleted at the end', async () => {
    const { bmc, log } = await start({ authentication: 'session' });
    await bmc.sensors(deadline());
    await bmc.power(deadline());
    expect(bmc.traffic().sessions).toBe(1);
    await bmc.close();
    expect(log.filter((line) => line.startsWith('POST'))).toHaveLength(1);
    expect(log.at(-1)).toBe('DELETE /redfish/v1/SessionService/Sessions/1');
  });

  test('an expired session is replaced', async () => {
    const { bmc, faults, log } = await start({ authentication: 'session' });
    await bmc.power(deadline());
    let expired = true;
    faults.set('/redfish/v1/', (response) => {
      faults.delete('/redfish/v1/');
      if (expired) response.writeHead(401).end();
      expired = false;
    });
    expect(await bmc.power(deadline())).toMatchObject({ watts: 212 });
    expect(log.filter((line) => line.startsWith('POST'))).toHaveLength(2);
  });

  test('reports a rejected login', async () => {
    const { bmc } = await start({ authentication: 'session', password: () => 'wrong-secret' });
    expect((await failure(bmc.power(deadline()))).code).toBe('auth');
  });

  test('the results do not contain the password', async () => {
    const { bmc } = await start();
    const all = await Promise.all([bmc.sensors(deadline()), bmc.identity(deadline()), bmc.components(deadline())]);
    expect(JSON.stringify(all)).not.toContain(PASSWORD);
  });
});
