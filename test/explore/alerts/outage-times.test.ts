import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { startDemoRack } from '../../../src/demo/index.ts';
import type { RackState } from '../../../src/demo/state.ts';
import { cause, crash, repair, start as startInstance } from '../../alerts/messages/play.ts';
import { install } from '../../cli/configure/installation.ts';
import { startAlertmanager } from '../../support/labs/alertmanager.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { ntfyPrograms } from '../../support/labs/needs.ts';
import { startNtfy } from '../../support/labs/ntfy.ts';
import { start } from '../../support/labs/process.ts';
import { temporaryFolder } from '../../support/temporary.ts';

const main = fileURLToPath(new URL('../../../dist/main.js', import.meta.url));
const timeoutMs = 600_000;

/** The demo's servers, and the real programs with the files of `configure --for debian`. */
async function startChain() {
  const rack = await startDemoRack(undefined, 1);
  const ntfy = await startNtfy(ntfyPrograms[0] ?? '');
  const folder = temporaryFolder();
  const file = join(folder, 'rackwatch.yaml');
  writeFileSync(join(folder, 'ntfy.url'), ntfy.topic);
  const own = { notify: [{ ntfy: { url_file: 'ntfy.url' } }], expectations: { state_file: join(folder, 'state') } };
  writeFileSync(file, JSON.stringify({ sources: rack.sources, insights: rack.insights, ...own }));
  const etc = await install('alertmanager', file);
  const flags = ['--cluster.listen-address='];
  const alertmanager = await startAlertmanager({
    lab: 'alertmanager',
    file: `${etc}/alertmanager.yml`,
    flags,
    port: 9093,
  });
  const prometheus = start('prometheus', 'prometheus', [
    `--config.file=${etc}/prometheus.yml`,
    `--storage.tsdb.path=${folder}/data`,
  ]);
  const serve = () => start('rackwatch', process.execPath, [main, 'serve', '--config', file]);
  let rackwatch = serve();
  onTestFinished(
    async () => void (await Promise.all([rackwatch.stop(), prometheus.stop(), alertmanager.stop(), rack.close()])),
  );
  await untilTrue('rackwatch_alerts_rank');
  const restart = async () => {
    await rackwatch.stop();
    await untilTrue('up{job="rackwatch"} == 0');
    rackwatch = serve();
    await untilTrue('rackwatch_alerts_rank');
  };
  return { ntfy, restart, state: rack.state };
}

function untilTrue(query: string): Promise<unknown> {
  const url = `http://127.0.0.1:9090/api/v1/query?${new URLSearchParams({ query })}`;
  return until(async () => (await (await fetch(url)).text()).includes('"value"'), { what: query, timeoutMs });
}

describeLab('alertmanager', () => {
  test('in real time, each outage is one message in ntfy and one end; prints their delays', {
    timeout: 3_600_000,
  }, async () => {
    const { ntfy, restart, state } = await startChain();
    let count = 0;
    const expectMessage = async (act: (rack: RackState) => void, title: RegExp) => {
      expect(await ntfy.read()).toHaveLength(count);
      const startSeconds = Date.now() / 1000;
      act(state);
      const next = async () => (await ntfy.read())[count];
      // ntfy limits the rate of requests.
      const message = await until(next, { what: `${title}`, timeoutMs, everyMs: 6000 });
      count++;
      process.stdout.write(
        `${Math.round(message.time - startSeconds)} s, priority ${message.priority}: ${message.title}\n${message.message}\n`,
      );
      expect(message.title).toMatch(title);
    };
    await expectMessage(crash('ci/registry'), /^ci\/registry is down/);
    await expectMessage(startInstance('ci/registry'), /^Resolved: ci\/registry/);
    await expectMessage(cause('member-dies'), /^langara is /);
    await restart();
    await expectMessage(repair('member-dies'), /^Resolved: langara is /);
    await expectMessage(cause('all-dark'), /^abydos, langara and orilla /);
    await untilTrue('ALERTS{alertname="AllSourcesSilent", alertstate="firing"}');
    await expectMessage(repair('all-dark'), /^Resolved: abydos/);
    await expectMessage(cause('quorum-lost'), /^2 monitors .* no quorum/);
    await expectMessage(repair('quorum-lost'), /^Resolved: 2 monitors/);
  });
});
