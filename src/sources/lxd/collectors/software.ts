import { emitKnown, gauge, info } from '../../../engine/metric.ts';
import { readNeedsReboot } from '../../../protocols/lxd/os-update.ts';
import { withTimeout } from '../../../protocols/with-timeout.ts';
import { itemTimeoutMs, type MemberCollector } from './collector.ts';

const softwareInfo = info('lxd_cluster_member_software_info', {
  help: 'Versions of server, kernel and operating system of the member.',
  labels: ['member', 'version', 'kernel', 'os'],
});
const clockOffset = gauge('lxd_cluster_member_clock_offset_seconds', {
  help: 'How far the clock of the member is ahead of the clock of rackwatch.',
  labels: ['member'],
});

export const software: MemberCollector = {
  name: 'software',
  help: 'Versions of server, kernel and operating system, and the clock of each member.',
  scope: 'member',
  metrics: [softwareInfo, clockOffset],
  async collect({ client, config, emit, signal }) {
    // It starts now, so that a hanging IncusOS cannot make the collector time out.
    const deadline = withTimeout(signal, itemTimeoutMs(config) / 2);
    await client.checkReachable(signal);
    const { clockOffsetSeconds, info: server } = await client.getCachedServerInfo(signal);
    const member = client.name;
    // The server omits `environment` if the client certificate is of type metrics, which it reports as "untrusted".
    if (server.environment) {
      const { kernel_version: kernel = '', os_name, os_version, server_version: version } = server.environment;
      emit(softwareInfo, { member, version, kernel, os: [os_name, os_version].filter(Boolean).join(' ') }, 1);
    }
    emitKnown(emit, clockOffset, { member }, clockOffsetSeconds);
    const osNeedsReboot = server.environment?.os_name === 'IncusOS' && (await readNeedsReboot(client, deadline));
    return {
      ...(clockOffsetSeconds !== undefined && { clock: { member, offsetSeconds: clockOffsetSeconds } }),
      ...(osNeedsReboot && { osNeedsReboot }),
    };
  },
};
