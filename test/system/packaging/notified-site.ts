import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { onTestFinished } from 'vitest';
import { parse, stringify } from 'yaml';
import { type DemoRack, startDemoRack } from '../../../src/demo/index.ts';
import type { VerdictResponse } from '../../../src/http/responses/verdict.ts';
import { editFile, openSink } from '../../cli/configure/installation.ts';
import { type BootedDebian, bootDebianOnLoopback } from './booted-debian.ts';

interface SentAlert {
  readonly status: 'firing' | 'resolved';
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

const limits = { 'InstanceDown.for': '1s', 'InstanceEndedByItself.for': '1s', 'MemberOffline.for': '1s' };

/** Runs `init`, keeps only the source `lxd`, and adds the first server's BMC and the receivers. */
async function initialize(
  { hostPath, inside }: BootedDebian,
  rack: DemoRack,
  sinkUrl: string,
  kinds: readonly string[],
): Promise<void> {
  const lxd = rack.sources.lxd as { certificate: string; endpoints: string[]; key_file: string };
  copyFileSync(lxd.certificate, hostPath('/srv/client.crt'));
  copyFileSync(lxd.key_file, hostPath('/srv/client.key'));
  await inside(`chmod 644 /srv/client.*
    rackwatch init --yes --endpoint ${lxd.endpoints[0]} --certificate /srv/client.crt --key /srv/client.key`);
  const notify = kinds.map((kind) => {
    writeFileSync(hostPath(`/etc/rackwatch/${kind}.url`), `${sinkUrl}/${kind}`, { mode: 0o640 });
    return { [kind]: { url_file: `${kind}.url` } };
  });
  const { defaults, targets } = rack.sources.bmc as { defaults: { password_file: string }; targets: object[] };
  writeFileSync(hostPath('/etc/rackwatch/bmc.password'), readFileSync(defaults.password_file), { mode: 0o640 });
  const bmc = { defaults: { ...defaults, password_file: 'bmc.password' }, targets: targets.slice(0, 1) };
  editFile(hostPath('/etc/rackwatch/rackwatch.yaml'), (text) => {
    const config = parse(text) as { sources: { lxd: object } };
    return stringify({ ...config, sources: { lxd: config.sources.lxd, bmc }, limits, notify });
  });
}

/**
 * Debian 12 with a package of rackwatch that reads the demo, and with Prometheus and Alertmanager, which are not configured yet.
 * @param receivers ntfy uses the templates, and the webhook shows the labels
 */
export async function installSite(
  receivers: readonly ('ntfy' | 'webhook')[],
  installed: string,
  ...otherPackages: readonly string[]
) {
  const debian = await bootDebianOnLoopback('bare12', installed, ...otherPackages);
  onTestFinished(debian.stop);
  const rack = await startDemoRack();
  onTestFinished(rack.close);
  const sink = await openSink();
  await debian.inside(`echo "127.0.0.1 localhost $(hostname)" >/etc/hosts
    echo 'APT::Get::Assume-Yes "true";' >/etc/apt/apt.conf.d/yes
    apt-get install --no-install-recommends ./${basename(installed)} prometheus prometheus-alertmanager ca-certificates`);
  await initialize(debian, rack, sink.url, receivers);
  return {
    ...debian,
    sinkUrl: sink.url,
    state: rack.state,
    readVerdict: async () => JSON.parse(await debian.get('/api/verdict')) as VerdictResponse,
    forgetMessages: () => void sink.requests.splice(0),
    listTitles: () =>
      sink.bodiesOf('ntfy').map((body) => (JSON.parse(body) as { embeds: [{ title: string }] }).embeds[0].title),
    listAlerts: () => sink.bodiesOf('webhook').flatMap((body) => (JSON.parse(body) as { alerts: SentAlert[] }).alerts),
  };
}

export type Site = Awaited<ReturnType<typeof installSite>>;
