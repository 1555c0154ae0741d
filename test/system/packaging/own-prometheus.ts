import { readFileSync, writeFileSync } from 'node:fs';
import { parse, stringify } from 'yaml';
import type { Site } from './notified-site.ts';

/** An operator's Alertmanager: one receiver, and rackwatch's entries. It repeats each firing alert at once. */
function renderAlertmanager(site: Site): string {
  const additions = parse(readFileSync(site.hostPath('/etc/rackwatch/alerts/alertmanager-additions.yml'), 'utf8'));
  const timers = { group_wait: '2s', group_interval: '2s', repeat_interval: '2s' };
  return stringify({
    ...additions,
    route: { ...additions.route, ...timers, receiver: 'mine', group_by: ['...'] },
    receivers: [...additions.receivers, { name: 'mine', webhook_configs: [{ url: `${site.sinkUrl}/webhook` }] }],
  });
}

/** Follows the steps for Prometheus and Alertmanager in the output of `configure`, whose default flags stay. */
export async function followPrintedSteps(site: Site, output: string): Promise<void> {
  const [steps = ''] = output.slice(output.indexOf('Prometheus: ')).split('\nGrafana: ');
  const [additions = ''] = /^ {2}rule_files:.*?\n\n/ms.exec(steps) ?? [];
  const commands = steps.replace(additions, '').match(/^ {2}\S.*/gm) ?? [];
  await site.inside(commands.join('\n'));
  const own = {
    global: { evaluation_interval: '15s' },
    alerting: { alertmanagers: [{ static_configs: [{ targets: ['127.0.0.1:9093'] }] }] },
  };
  writeFileSync(site.hostPath('/etc/prometheus/prometheus.yml'), stringify({ ...own, ...parse(additions) }));
  writeFileSync(site.hostPath('/etc/prometheus/alertmanager.yml'), renderAlertmanager(site));
  // Its default needs a private address, which this host lacks.
  writeFileSync(site.hostPath('/etc/default/prometheus-alertmanager'), 'ARGS="--cluster.listen-address="\n');
  await site.inside('systemctl reset-failed; systemctl restart prometheus prometheus-alertmanager');
}
