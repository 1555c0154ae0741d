import { crc32 } from 'node:zlib';
import { isDashboardUsed } from '../checks/framework/dashboard-sources.ts';
import type { FaultDefinition } from '../checks/framework/definition.ts';

/** Alerts link to panels by id. It is derived from the title, so that it remains the same if panels are added or moved. */
export const panelId = (title: string): number => 10_000 + (crc32(title) % 90_000);

/**
 * An alert can fire without the sources of its dashboard, which `configure` then does not write.
 * @param sources the settings by source. Without them, all dashboards exist.
 */
export function dashboardOf({ alert }: FaultDefinition, sources?: Readonly<Record<string, unknown>>) {
  const [uid, title] =
    !sources || isDashboardUsed(alert.dashboard[0], sources) ? alert.dashboard : ['rackwatch-overview'];
  return { uid, panel: title === undefined ? undefined : String(panelId(title)) };
}
