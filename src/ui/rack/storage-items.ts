import { thingId } from '../../checks/things.ts';
import type { FactsView } from '../../engine/insight.ts';
import { type CephFacts, type CephMonitorFacts, type CephOsdFacts, cephFacts } from '../../sources/ceph/facts.ts';
import { formatValue } from '../format.ts';
import type { StatelessItem } from './item.ts';

/** An item and the member on which it is drawn. `member` is empty if it is unknown. */
export interface PlacedItem {
  readonly member: string;
  readonly item: StatelessItem;
}

export const storageItems = (facts: FactsView): PlacedItem[] =>
  facts.of(cephFacts).flatMap(({ facts: { mdss = [], mgrs = [], mons, osds = [] }, target: name }) => {
    const target = thingId('target', 'ceph', name);
    return [
      ...osds.map((osd) => ({ member: osd.member, item: osdItem(osd, target) })),
      ...(mons?.mons ?? []).map((mon) => ({ member: mon.member, item: monitorItem(mon, target) })),
      ...mgrs.map((mgr) => ({ member: mgr.member, item: managerItem(mgr, target) })),
      ...mdss.map((mds) => ({ member: mds.member, item: mdsItem(mds, target) })),
    ];
  });

export function osdStatus({ in: isIn, up }: CephOsdFacts): string {
  const status = up === undefined ? 'unknown' : up ? 'up' : 'down';
  return isIn === false ? `${status} and out` : status;
}

function osdItem(osd: CephOsdFacts, target: string): StatelessItem {
  const { deviceClass, id, pgs, sizeBytes = 0, usedBytes } = osd;
  const fill = usedBytes === undefined || sizeBytes === 0 ? undefined : usedBytes / sizeBytes;
  return {
    id: thingId('osd', id),
    kind: 'osd',
    label: id,
    name: `osd.${id}`,
    target,
    variables: deviceClass === '' ? {} : { device_class: deviceClass },
    status: osdStatus(osd),
    ...(fill === undefined ? {} : { usedRatio: fill }),
    details: [
      ['Class', deviceClass === '' ? 'unknown' : deviceClass],
      ['Used space', fill === undefined ? 'unknown' : formatValue('ratio', fill)],
      ['Placement groups', pgs === undefined ? 'unknown' : String(pgs)],
    ],
  };
}

const monitorItem = ({ inQuorum, name, reachable }: CephMonitorFacts, target: string): StatelessItem => ({
  id: thingId('mon', name),
  kind: 'monitor',
  variables: {},
  label: 'MON',
  name: `Ceph monitor ${name}`,
  status: monitorStatus(inQuorum, reachable),
  // A monitor in quorum gets no target id, so that it stays `ok` even if the other Ceph data is stale.
  target: inQuorum ? '' : target,
});

function monitorStatus(inQuorum: boolean | undefined, reachable: boolean | undefined): string {
  if (inQuorum === undefined) return reachable === undefined ? 'unknown' : reachable ? 'answers' : 'does not answer';
  if (!inQuorum) return 'out of quorum';
  return reachable === false ? 'in quorum, not reached' : 'in quorum';
}

const managerItem = ({ active, name }: CephFacts['mgrs'][number], target: string): StatelessItem => ({
  id: thingId('mgr', name),
  kind: 'manager',
  variables: {},
  label: active ? 'MGR ★' : 'MGR',
  name: `Ceph manager ${name}`,
  status: active === undefined ? 'unknown' : active ? 'active' : 'standby',
  target,
});

const mdsItem = ({ filesystem, name, rank }: CephFacts['mdss'][number], target: string): StatelessItem => ({
  id: thingId('mds', name),
  kind: 'mds',
  variables: {},
  label: rank === undefined ? 'MDS' : 'MDS ★',
  name: `MDS ${name}`,
  status: rank === undefined ? 'standby' : `rank ${rank}`,
  target,
  details: [['File system', filesystem]],
});
