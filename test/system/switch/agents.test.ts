import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { App } from '../../../src/app.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { SnmpClient, type SnmpOptions, type SnmpUser } from '../../../src/protocols/snmp/client.ts';
import { toText } from '../../../src/protocols/snmp/value.ts';
import { networkSwitch } from '../../../src/sources/switch/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { Page } from '../../support/labs/page.ts';
import type { Running } from '../../support/labs/process.ts';
import { OCTETS } from '../../support/labs/snmp/c3750x.ts';
import {
  type Recorded,
  realAgent,
  simulator,
  snmpget,
  snmpUser,
  snmpwalk,
  startRealAgent,
  startSimulator,
} from '../../support/labs/snmp.ts';

const deadline = () => AbortSignal.timeout(60_000);
const NAME = '1.3.6.1.2.1.1.5.0';
const UPTIME = '1.3.6.1.2.1.1.3.0';

describeLab('snmp', () => {
  describe('a C3750X in snmpsim', () => {
    let daemon: Running;
    beforeAll(async () => {
      daemon = await startSimulator();
      process.env['SWITCH_PASSWORD'] = snmpUser.password;
      process.env['SWITCH_PRIVACY'] = snmpUser.privacy;
    }, 120_000);
    afterAll(() => daemon?.stop());

    /** Reads once with SNMPv3, signed and encrypted. */
    const read = async (context: Recorded): Promise<Page> => {
      const secrets = { password: { env: 'SWITCH_PASSWORD' }, privacy_password: { env: 'SWITCH_PRIVACY' } };
      const { host: address, port } = simulator;
      const target = { name: 'sw01', address, port, user: snmpUser.name, ...secrets, context };
      const text = JSON.stringify({
        sources: { switch: { min_age: '0s', timeout: '110s', targets: [target] } },
        scrape_timeout: '120s',
      });
      const config = parseConfig(configSchema([networkSwitch]), text, 'test');
      const app = new App({ config, sources: [networkSwitch], insights: [], log: createLogger('silent') });
      try {
        return new Page(Buffer.concat(await app.scrape(app.deadline())).toString('utf8'));
      } finally {
        await app.close();
      }
    };

    test('is read completely', { timeout: 150_000 }, async () => {
      const page = await read('single');
      expect(page.find('rackwatch_collector_success').filter(({ value }) => value !== 1)).toEqual([]);
      expect(page.find('ifHCInOctets')).toHaveLength(29);
      expect(page.value('ifHCInOctets', { ifName: 'Gi1/0/1' })).toBe(Number(OCTETS));
      expect(page.value('ifInErrors', { ifName: 'Gi1/0/4' })).toBe(4711);
      expect(page.value('switch_lag_member_in_sync', { ifName: 'Gi1/0/4', lag: 'Po2' })).toBe(0);
      expect(page.find('switch_lag_member_in_sync').filter(({ value }) => value === 1)).toHaveLength(5);
      expect(page.find('switch_neighbor_info', { ifName: 'Gi1/0/3' })[0]?.labels).toMatchObject({
        neighbor: 'lxd2.lab',
        neighbor_port: 'eth0',
      });
      expect(page.value('switch_neighbor_info', { protocol: 'cdp', neighbor: 'sw-b.lab' })).toBe(1);
      expect(page.find('cswRingRedundant')).toEqual([]);
      // Reading ENTITY-MIB alone would need as many requests.
      expect(page.value('switch_requests_total')).toBeLessThan(50);
    });

    test('can be a stack of four switches', { timeout: 150_000 }, async () => {
      const page = await read('stack');
      expect(page.find('ifOperStatus')).toHaveLength(4 * 26 + 3);
      expect(page.find('cswSwitchState').map(({ value }) => value)).toEqual([4, 4, 4, 4]);
      expect(page.value('cswRingRedundant')).toBe(1);
      expect(page.find('ciscoEnvMonSupplyState')).toHaveLength(8);
      expect(page.find('switch_column_rows_missing').filter(({ value }) => value > 0)).toEqual([]);
    });

    test.each<[Recorded, number, number]>([
      ['broken', 6, 6],
      ['one-supply', 5, 1],
    ])(
      '%s: the second power supply has the state %d, and the fan %d',
      { timeout: 150_000 },
      async (context, supply, fan) => {
        const page = await read(context);
        expect(page.value('ciscoEnvMonSupplyState', { ciscoEnvMonSupplyStatusDescr: 'Sw1, PS2' })).toBe(supply);
        expect(page.value('ciscoEnvMonFanState', { ciscoEnvMonFanStatusDescr: 'Switch#1, Fan#2' })).toBe(fan);
      },
    );
  });

  describe('snmpd', () => {
    let daemon: Running;
    const opened: SnmpClient[] = [];
    const user: SnmpUser = {
      name: snmpUser.name,
      authentication: 'sha',
      authenticationKey: () => snmpUser.password,
      privacy: 'aes',
      privacyKey: () => snmpUser.privacy,
    };
    const open = (login: SnmpOptions['login'], timeoutMs = 10_000): SnmpClient => {
      const client = new SnmpClient({ host: realAgent.host, port: realAgent.port, login, timeoutMs });
      opened.push(client);
      return client;
    };
    const nameOf = async (client: SnmpClient): Promise<string> => toText((await client.get([NAME], deadline()))[0]);

    beforeAll(async () => {
      daemon = await startRealAgent();
    }, 120_000);
    afterEach(() => Promise.all(opened.splice(0).map((client) => client.close())));
    afterAll(() => daemon?.stop());

    test.each<[string, SnmpOptions['login']]>([
      ['SNMPv2c', { community: () => realAgent.community }],
      ['SHA', user],
      ['SHA-256', { ...user, name: `${user.name}256`, authentication: 'sha256' }],
    ])('%s: reports the same as the net-snmp client', { timeout: 90_000 }, async (_name, login) => {
      const client = open(login);
      expect(await nameOf(client)).toBe((await snmpget(NAME)).trim().replaceAll('"', ''));
      const rows = await client.walk({ name: '1.3.6.1.2.1.31.1.1.1.1' }, deadline());
      const names = (await snmpwalk('1.3.6.1.2.1.31.1.1.1.1')).trim().replaceAll('"', '').split('\n');
      expect([...rows.values()].map(({ name }) => toText(name))).toEqual(names);
    });

    test.each<[string, SnmpOptions['login'], string]>([
      ['another user', { ...user, name: 'stranger' }, 'auth'],
      ['a wrong password', { ...user, authenticationKey: () => 'of a stranger' }, 'auth'],
      // Agents do not respond to a wrong privacy key or community.
      ['a wrong key', { ...user, privacyKey: () => 'of a stranger' }, 'timeout'],
      ['a wrong community', { community: () => 'public' }, 'timeout'],
    ])('reports %s', { timeout: 90_000 }, async (_name, login, code) => {
      await expect(open(login, 500).get([NAME], deadline())).rejects.toMatchObject({ code });
    });

    // RFC 3414 section 2.2.3: a manager whose clock differs from the agent's by more than 150 s is rejected.
    test('is read for ten minutes in one session', { timeout: 150_000 }, async () => {
      await daemon.stop();
      daemon = await startRealAgent(60);
      const client = open(user);
      const upSeconds = async () => Number((await client.get([UPTIME], deadline()))[0]) / 100;
      const [began, failures] = [await upSeconds(), [] as unknown[]];
      const isOver = async () => {
        const now = await upSeconds().catch((error) => void failures.push(error));
        return failures.length > 0 || (now ?? 0) - began > 600;
      };
      await until(isOver, { what: 'ten minutes have passed for the agent', everyMs: 1000 });
      expect(failures).toEqual([]);
    });

    test('is read again after a restart', { timeout: 150_000 }, async () => {
      const client = open(user, 1000);
      await nameOf(client);
      await daemon.stop();
      await expect(nameOf(client)).rejects.toMatchObject({ code: expect.stringMatching(/^(connect|timeout)$/) });
      daemon = await startRealAgent();
      expect(await nameOf(client)).toBe('agent1');
    });
  });
});
