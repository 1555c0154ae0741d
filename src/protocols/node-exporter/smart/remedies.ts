import type { Unread } from '../../drive.ts';
import type { SmartCollector } from './reading.ts';

/** node_exporter only recommends the collectors, and they only recommend their tools. */
export const SMART_PACKAGES = 'prometheus-node-exporter-collectors smartmontools nvme-cli jq';
export const INSTALL_SMART_COLLECTORS = `sudo apt install --no-install-recommends ${SMART_PACKAGES}`;

const restartTimer = (collector: SmartCollector) =>
  `run \`sudo systemctl restart prometheus-node-exporter-${collector}.timer\`, and read \`journalctl -u prometheus-node-exporter-${collector}\``;

export const staleFile = (collector: SmartCollector): Unread => ({
  reason: `${collector}.prom of node_exporter is more than an hour old`,
  remedy: `${restartTimer(collector)}. Also check the server's clock`,
});

export const missingFile = (collector: SmartCollector): Unread => ({
  reason: `${collector}.prom of node_exporter is missing, empty or invalid`,
  remedy: `${restartTimer(collector)}. If the collector is missing, run \`${INSTALL_SMART_COLLECTORS}\``,
});

export const unlistedDrive = (collector: SmartCollector): Unread => ({
  reason: `the ${collector} collector does not list it`,
  remedy: `${restartTimer(collector)}. The collector needs ${collector === 'nvme' ? 'nvme-cli and jq' : 'smartmontools, and stops at a USB adapter that it does not know'}`,
});

export const sleepingDrive: Unread = {
  reason: 'it is in standby, or smartctl cannot open it',
  remedy: 'wait until the disk is in use. The collector does not wake it',
};

export const driveWithoutSmart: Unread = {
  reason: 'SMART is disabled or not supported',
  remedy: 'try `sudo smartctl --smart=on /dev/DISK`. Some USB adapters and RAID controllers have no SMART data',
};
