import { emitKnown, gauge, info } from '../../../engine/metric.ts';
import type { FrrCollector } from '../router/client.ts';

const versionInfo = info('frr_info', { labels: ['router', 'version'], help: 'Version of FRR.' });
const zebraUp = gauge('frr_status_up', {
  labels: ['router', 'version', 'os'],
  help: '1 if zebra answers.',
});
const daemonUp = gauge('frr_daemon_up', {
  labels: ['router', 'daemon'],
  help: '1 if the daemon runs and responds to watchfrr, 0 if not.',
});
const readingConfig = gauge('frr_configuration_reading', {
  labels: ['router'],
  help: '1 while a daemon reads its configuration, according to watchfrr.',
});

export const daemons: FrrCollector = {
  name: 'daemons',
  help: 'Version, and state of the daemons according to watchfrr.',
  metrics: [versionInfo, zebraUp, daemonUp, readingConfig],
  async collect({ client, config, signal, emit, reportUnread }) {
    const { name: router } = client;
    const watchdog = await client.router.readWatchdog(signal);
    if (!watchdog) reportUnread('watchfrr', []);
    for (const daemon of watchdog?.daemons ?? []) emit(daemonUp, { router, daemon: daemon.name }, daemon.up ? 1 : 0);
    emitKnown(emit, readingConfig, { router }, watchdog?.readingConfiguration);
    const { mainDaemon } = client.router;
    const build = await client.router.checkDaemon(mainDaemon, signal).catch((error: unknown) => {
      // If zebra is down, the collector still exposes the data of watchfrr.
      if (!watchdog) throw error;
    });
    const { name: version, os } = build ?? (await client.router.readBuild('watchfrr', signal));
    emit(versionInfo, { router, version }, 1);
    // With vtysh, a response to `show version` does not prove that zebra works.
    const isZebraDown = watchdog?.daemons.some((daemon) => daemon.name === 'zebra' && !daemon.up) ?? false;
    if (build && mainDaemon === 'zebra' && !isZebraDown) emit(zebraUp, { router, version, os }, 1);
    const { lxd } = config.routers.find(({ name }) => name === router) ?? {};
    return {
      version,
      ...(watchdog ? { daemons: watchdog.daemons } : {}),
      ...(lxd ? { instance: { project: lxd.project, name: lxd.instance } } : {}),
    };
  },
};
