import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { receiversOf } from '../cli/configure/folder.ts';
import { editFile, install, post, startInstalled } from '../cli/configure/installation.ts';
import { until } from '../support/labs/lab.ts';
import type { AlertLab } from '../support/labs/needs.ts';
import { startPrometheus } from '../support/labs/prometheus.ts';
import { createInstallation, startService } from './service.ts';

/** rackwatch, Prometheus and Alertmanager with the files of `configure`. */
async function setUp(lab: AlertLab) {
  const installation = await createInstallation({ links: {} });
  const folder = await install(lab, installation.file);
  const alertmanager = await startInstalled(lab, folder);
  installation.change({ links: { alertmanager: alertmanager.url } });
  let service = await startService(installation);
  const file = join(folder, 'prometheus.yml');
  editFile(file, (text) =>
    text
      .replaceAll(/127\.0\.0\.1:909[03]/g, new URL(alertmanager.url).host)
      .replaceAll(/(?<=_(interval|timeout): )1[25]s/g, '2s')
      .replaceAll(/ +- rules\/(?!rackwatch|faults).*\n/g, ''),
  );
  const startScraping = async () => {
    // Prometheus drops the alerts of its first five seconds, in which it has not discovered Alertmanager.
    const prometheus = await startPrometheus(file, undefined, lab, ['--rules.alert.resend-delay=2s']);
    onTestFinished(() => prometheus.stop());
    const works = () => service.app.delivery.read().then(() => !service.doubt() && service.faults().length === 0);
    await until(works, { what: 'the delivery is verified' });
    return prometheus;
  };
  const messages = () => installation.sink.requests.map(({ body }) => JSON.parse(body));
  const restart = async () => {
    await service.stop();
    service = await startService(installation);
    return service;
  };
  return { ...service, installation, restart, alertmanager, startScraping, messages };
}

export function testDelivery(lab: AlertLab): void {
  test('a dead Prometheus causes one warning and one recovery, also across a restart; a dead Alertmanager is a finding', async () => {
    const { alertmanager, messages, restart, startScraping, ...first } = await setUp(lab);
    await (await startScraping()).stop();
    await first.pass(600, 'unscraped');
    await until(() => messages().length > 0, { what: 'the warning' });
    await first.pass(200, 'unscraped');
    const { faults, pass } = await restart();
    await startScraping();
    await pass(40);
    await until(() => messages().length > 1, { what: 'the recovery' });
    expect(messages().map(({ commonAnnotations, status }) => `${status}: ${commonAnnotations.summary}`)).toEqual([
      'firing: Prometheus does not scrape rackwatch',
      'resolved: Prometheus does not scrape rackwatch',
    ]);
    await alertmanager.stop();
    await pass(60);
    expect(faults()).toEqual(['Alertmanager does not answer']);
  });

  test('a new receiver that only rackwatch has loaded is a finding', async () => {
    const { alertmanager, app, faults, installation, pass, startScraping } = await setUp(lab);
    await startScraping();
    expect(app.delivery.files).toMatchObject({ prometheus: 'current', alertmanager: 'current' });
    installation.change({ links: { alertmanager: alertmanager.url }, notify: receiversOf(['mail']) });
    await app.reload();
    await pass(20);
    expect(faults()).toEqual(['Alertmanager and Prometheus run another configuration than rackwatch']);
  });

  test('silenced alerts leave the headline, and a silenced Watchdog is still proof', async () => {
    const { alertmanager, app, pass } = await setUp(lab);
    const fire = (alertname: string, component: string, severity = 'warning') =>
      post(alertmanager, [{ labels: { alertname, component, severity, cluster: 'rackwatch' } }]);
    const expectHeadline = (what: string) =>
      until(() => pass(20).then(() => app.verdict().headline === what), { what });
    await fire('Watchdog', 'rackwatch', 'none');
    await fire('LinkBusy', 'network');
    await fire('RackwatchLogLost', 'rackwatch');
    await alertmanager.amtool('silence', 'add', '--author=ops', '--comment=known', 'component=rackwatch');
    await expectHeadline('An alert is firing: LinkBusy.');
    await alertmanager.amtool('silence', 'add', '--author=ops', '--comment=known', 'alertname=LinkBusy');
    await expectHeadline('All is well.');
    expect(app.delivery.state?.alertmanager).toBe('works');
  });
}
