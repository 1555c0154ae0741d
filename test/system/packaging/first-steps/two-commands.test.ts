import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { parseDocument } from 'yaml';
import {
  keepFullAccess,
  PASSWORD,
  probeDialogue,
  readLogin,
  startDialogue,
  TOPIC,
} from '../../../cli/init/first-dialogue.ts';
import { adapt, block, firstCommands } from '../../../docs/recipes.ts';
import { openHttpSink } from '../../../support/labs/http-sink.ts';
import { describeLab, run, until } from '../../../support/labs/lab.ts';
import { lxc, shell, startSingle, stopSingle } from '../../../support/labs/lxd.ts';
import { fetchText } from '../../../support/page-files.ts';
import { buildPackages } from '../packages.ts';
import { bootMonitoringHost, type MonitoringHost } from './monitoring-host.ts';

const TITLE = 'Test message from rackwatch [rehearsal]';
const APPLY = block('sh', /^sudo rackwatch configure\n$/).trim();
const DOCTOR = 'sudo rackwatch doctor || true';
const OUTDATED = 'Alertmanager runs another configuration';
const AMTOOL = 'sudo amtool --http.config.file=/etc/prometheus/logins/alertmanager-client.yml';
const START = 'sudo rackwatch init --yes --start || echo "exit $?"';

const createToken = async () =>
  (await shell('s1', block('sh', /^lxc config trust add --name rackwatch$/m), '/')).trim().split('\n').at(-1) ?? '';

const dialogue = [
  keepFullAccess,
  ['How do you want to be notified', 'ntfy'],
  ['Topic URL', TOPIC],
  ['Access token', ''],
  ['Also notify by', ''],
  ['Address of the rackwatch web UI', ''],
  ['Require a login', ''],
  ['Probe the TCP ports', ''],
  ['Send the weekly report', ''],
  ...probeDialogue,
  ...startDialogue,
] as const;

function setReceivers(host: MonitoringHost, receivers: readonly { kind: string; url: string; keys?: object }[]) {
  const file = host.hostPath('/etc/rackwatch/rackwatch.yaml');
  const config = parseDocument(readFileSync(file, 'utf8'));
  const entries = receivers.map(({ keys, kind, url }, index) => {
    writeFileSync(host.hostPath(`/etc/rackwatch/secrets/${index}`), url, { mode: 0o640 });
    return { [kind]: { url_file: `secrets/${index}` }, ...keys };
  });
  config.set('notify', entries);
  writeFileSync(file, String(config));
}

const timeIn = (hours: number) => new Date(Date.now() + hours * 3_600_000).toISOString().slice(11, 16);

describeLab(['lxd', 'monitoring host', 'debian package'], () => {
  beforeAll(startSingle);
  afterAll(stopSingle);

  test('a server issues a token once it listens as the manual describes', async () => {
    await lxc('s1', 'config', 'unset', 'core.https_address');
    await expect(createToken()).rejects.toThrow("Can't issue token when server isn't listening on network");
    await shell('s1', adapt(block('sh', /^lxc config set core.https_address/m), { ':8443': '10.199.0.10:8443' }), '/');
    expect(await createToken()).toMatch(/^eyJ/);
  });

  describe.each([12, 13])('on a bare Debian %i', (release) => {
    const address = `10.199.0.${40 + release}`;
    let host: MonitoringHost;
    beforeAll(async () => {
      host = await bootMonitoringHost(`bare${release}`, { bridge: 'rwlxd0', address });
      await run('cp', [(await buildPackages()).deb, host.home]);
    });
    afterAll(() => host.stop());

    test('the commands of the README end with the pages and a message in ntfy', async () => {
      const screen = await host.type(`set -e\n${firstCommands}`, [['Token', await createToken()], ...dialogue]);
      expect(screen).toMatch(/✓ ntfy accepted the test notification\s+Open http/);
      // Each start of both programs logs its addresses.
      const addresses = (await host.asRoot("journalctl -u 'prometheus*'")).match(/(?<=Listening on".* address=)\S+/g);
      expect(new Set(addresses)).toEqual(new Set(['127.0.0.1:9090', '127.0.0.1:9093']));
      expect(screen).not.toContain(PASSWORD);
      expect(await fetchText(`http://${address}:9947/`, readLogin(screen))).toContain('rackwatch');
      expect((await host.readTopic(TOPIC))[0]).toMatchObject({ title: TITLE });
      const sockets = (await host.run('ss -Hltun')).match(/\S+:(909\d|9100)\b/g);
      expect(sockets?.toSorted()).toEqual(['127.0.0.1:9090', '127.0.0.1:9093']);
      await host.run('test -s /etc/ssl/certs/ca-certificates.crt');
      for (const port of [9090, 9093]) {
        const ask = (options: string) =>
          host.run(`curl -so /dev/null -w '%{http_code}' ${options} 127.0.0.1:${port}/metrics`);
        expect([await ask(''), await ask(`-u ${readLogin(screen)}`)]).toEqual(['401', '200']);
      }
      // On Debian 13, incus.test.ts follows a real alert.
      if (release === 13) return;
      await until(async () => (await host.run(`${AMTOOL} alert`)).includes('Watchdog'), {
        what: 'the rules reach Alertmanager',
        timeoutMs: 180_000,
      });
    });

    test('a second run restarts and sends nothing, and there are no files for other setups', async () => {
      const readState = async () => [
        await host.asRoot(
          "journalctl --quiet -u rackwatch -u 'prometheus*' | grep -ciE 'started|reloaded|loading configuration'",
        ),
        await host.asRoot('find /etc/rackwatch /etc/prometheus -type f -printf "%p %C@\\n" | sort'),
        (await host.readTopic(TOPIC)).filter(({ title }) => title === TITLE).length,
      ];
      const before = await readState();
      expect((await host.run(START)).match(/^✓ \S+ is up to date$/gm)).toHaveLength(3);
      expect(JSON.parse(await host.run(`${APPLY} --json 2>/dev/null`))).toEqual({
        changed: false,
        files: [],
        services: [],
      });
      expect(await readState()).toEqual(before);
      expect(before[1]).not.toMatch(/compose|rackwatch\/(alerts|grafana)|-ha\.yml|bmc-probe/);
    });

    test("the manual's play installs the manual's rule once, and its alert reaches the receiver", async () => {
      const rule = adapt(block('yaml', /alert: ShopUsesMuchMemory/), {
        '"shop"} > 2 * 2^30': '"default"} > 0',
        '10m': '0s',
      });
      await host.asRoot(`apt-get install --yes --no-install-recommends ansible-core
        mkdir -p rackwatch/rules.d; cp /etc/rackwatch/rackwatch.yaml rackwatch
        echo 'monitoring ansible_connection=local' >hosts`);
      writeFileSync(host.hostPath('/root/rackwatch/rules.d/memory.yml'), rule);
      writeFileSync(host.hostPath('/root/play.yml'), block('yaml', /ansible\.builtin\.command/));
      const play = async (options = '') =>
        /changed=(\d+) .*failed=0/.exec(
          await host.asRoot(`LC_ALL=C.UTF-8 ansible-playbook -i hosts ${options} play.yml </dev/null 2>&1 | cat`),
        )?.[1];
      expect([await play(), await play(), await play('--check')]).toEqual(['2', '0', '0']);
      await until(async () => (await host.readTopic(TOPIC)).some(({ title }) => /uses .*B of memory/.test(title)), {
        what: 'the notification of the rule',
        // ntfy limits the rate of requests.
        everyMs: 5000,
        timeoutMs: 180_000,
      });
      writeFileSync(host.hostPath('/etc/rackwatch/rules.d/memory.yml'), rule.replace('humanize1024', 'humanise'));
      await expect(host.run(APPLY)).rejects.toThrow(/rules\.d\/memory\.yml: .*humanise/);
      await host.asRoot('rm -r /etc/rackwatch/rules.d');
      expect((await host.run(APPLY)).match(/^✓ \S+ has reloaded$/gm)).toEqual(['✓ prometheus has reloaded']);
    });

    test('one command applies a new topic, which is a fault until then', async () => {
      const readPids = () => host.asRoot('systemctl show -P MainPID rackwatch prometheus prometheus-alertmanager');
      const untilStatus = (isApplied: boolean) =>
        until(
          async () =>
            (await host.run('sudo rackwatch status || true')).includes(
              isApplied ? 'ConfigurationNotApplied' : OUTDATED,
            ) !== isApplied,
          {
            what: `the configuration is ${isApplied ? '' : 'not '}applied`,
            everyMs: 3000,
            timeoutMs: 180_000,
          },
        );
      const pids = await readPids();
      await host.asRoot(`echo ${TOPIC}-new >/etc/rackwatch/secrets/ntfy.url
        systemctl reload rackwatch`);
      await untilStatus(false);
      expect(await host.run(DOCTOR)).toContain(`Run "${APPLY}"`);
      const screen = await host.run(APPLY);
      expect(screen.match(/^✓ \S+ has reloaded$/gm), screen).toEqual(['✓ prometheus-alertmanager has reloaded']);
      expect([await readPids(), await host.run(DOCTOR)]).toEqual([
        pids,
        expect.not.stringContaining('another configuration'),
      ]);
      await untilStatus(true);
      await host.run(`${AMTOOL} alert add Trial test_receiver=ntfy --alertmanager.url=http://127.0.0.1:9093`);
      await until(async () => (await host.readTopic(`${TOPIC}-new`)).length > 0, {
        what: 'a message in the new topic',
      });
    });

    test('a key that only root can read is refused, and new flags or a new address restart their program', async () => {
      await host.asRoot('chmod 600 /etc/rackwatch/lxd.key');
      for (const command of [APPLY, 'sudo rackwatch check'])
        await expect(host.run(command)).rejects.toThrow('lxd.key cannot be read by the user rackwatch');
      await host.asRoot(`chmod 640 /etc/rackwatch/lxd.key
        sed -i -e 's/^listen: .*/listen: 0.0.0.0:9947/' -e 's|^links:|&\\n  prometheus: http://localhost:9090|' /etc/rackwatch/rackwatch.yaml`);
      expect((await host.run(APPLY)).match(/^[✓✗?].*/gm)).toEqual([
        '✓ prometheus-alertmanager is up to date',
        '✓ prometheus runs',
        '✓ rackwatch runs',
      ]);
    });

    test('each receiver gets its own result, and a failure its cause', async () => {
      const sink = await openHttpSink('10.199.0.1');
      onTestFinished(sink.close);
      sink.faults.set('refuses', 403);
      const quiet_hours = { from: timeIn(-1), to: timeIn(1), time_zone: 'Atlantic/Reykjavik' };
      setReceivers(host, [
        { kind: 'ntfy', url: `${TOPIC}-quiet`, keys: { severities: ['warning'], quiet_hours } },
        { kind: 'ntfy', url: `http://127.0.0.1:1/${PASSWORD}` },
        { kind: 'ntfy', url: `${sink.url}/refuses/${PASSWORD}` },
        { kind: 'ntfy', url: `${TOPIC}-info`, keys: { severities: ['info'] } },
        { kind: 'heartbeat', url: `${sink.url}/heartbeat` },
      ]);
      const screen = await host.run(START);
      expect(screen.match(/^([✓✗?] (ntfy|heartbeat)|exit).*/gm)).toEqual([
        '✓ ntfy accepted the test notification',
        '✗ ntfy-2 did not accept the test notification: connection refused',
        '✗ ntfy-3 did not accept the test notification: the server returned HTTP 403',
        '✓ ntfy-4 accepted the test notification',
        '✓ heartbeat accepted the test notification',
        'exit 1',
      ]);
      expect(screen).not.toContain(PASSWORD);
      for (const name of ['quiet', 'info']) expect((await host.readTopic(`${TOPIC}-${name}`))[0]?.title).toBe(TITLE);
      setReceivers(host, [{ kind: 'ntfy', url: TOPIC }]);
      expect(await host.run(START)).not.toMatch(/^(✗|exit)/m);
    });

    test('Ctrl-C at a question starts nothing, and shows how to log in', async () => {
      const readPid = () => host.asRoot('systemctl show -P MainPID rackwatch');
      const pid = await readPid();
      const interrupted = host.type('sudo rackwatch init', [
        ...probeDialogue,
        startDialogue[0],
        [startDialogue[1][0], '\x03'],
      ]);
      await expect(interrupted).rejects.toThrow('Log in as rackwatch');
      expect(await readPid()).toBe(pid);
    });

    test('edited flags stay, and the open ports are named', async () => {
      const file = '/etc/default/prometheus-alertmanager';
      await host.asRoot(`echo ARGS=--cluster.advertise-address=127.0.0.1:9094 >${file}
        systemctl restart prometheus-alertmanager`);
      await until(() => host.run('curl -fs 127.0.0.1:9093/-/ready'), { what: 'Alertmanager' });
      expect(await host.run(START)).toMatch(
        /✓ rackwatch is up to date.*edited \/etc\/default.*port 9093 and 9094.*exit 1/s,
      );
      expect(await host.run(`cat ${file}`)).toContain('advertise');
    });

    test('an upgrade and a purge change no file of Prometheus, and print the next command', async () => {
      const readFiles = () =>
        host.asRoot('find /etc/prometheus /etc/default/prometheus* -type f -exec md5sum {} + | sort');
      const files = await readFiles();
      expect(await host.run('sudo dpkg -i rackwatch_*.deb')).toContain(`  ${APPLY}\n`);
      const screen = await host.run('sudo apt-get purge --yes rackwatch');
      expect([await readFiles(), screen]).toEqual([files, expect.stringContaining('the secrets of your receivers')]);
      await host.run(/sudo systemctl disable[\w -]+/.exec(screen)?.[0] ?? 'false');
      expect(await host.run('ss -Hltn')).not.toMatch(/:909[03]\b/);
    });
  });
});
