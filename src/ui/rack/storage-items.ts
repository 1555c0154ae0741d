import type { FactsView } from '../../engine/insight.ts';
import { thingOf } from '../../model/things.ts';
import { type CephFacts, type CephMonitorFacts, type CephOsdFacts, cephFacts } from '../../sources/ceph/facts.ts';
import { formatValue } from '../../usage/format.ts';
import type { StatelessItem } from './item.ts';

/** An item and the member on which it is drawn. `member` is empty if it is unknown. */
export interface PlacedItem {
  readonly member: string;
  readonly item: StatelessItem;
}

export const storageItems = (facts: FactsView): PlacedItem[] =>
  facts
    .of(cephFacts)
    .flatMap(({ facts: { mdss = [], mgrs = [], mons, osds = [] } }) => [
      ...osds.map((osd) => ({ member: osd.member, item: osdItem(osd) })),
      ...(mons?.mons ?? []).map((mon) => ({ member: mon.member, item: monitorItem(mon) })),
      ...mgrs.map((mgr) => ({ member: mgr.member, item: managerItem(mgr) })),
      ...mdss.map((mds) => ({ member: mds.member, item: mdsItem(mds) })),
    ]);

export function osdStatus({ in: isIn, up }: CephOsdFacts): string {
  const status = up === undefined ? 'unknown' : up ? 'up' : 'down';
  return isIn === false ? `${status} and out` : status;
}

function osdItem(osd: CephOsdFacts): StatelessItem {
  const { deviceClass, id, pgs, sizeBytes = 0, usedBytes } = osd;
  const fill = usedBytes === undefined || sizeBytes === 0 ? undefined : usedBytes / sizeBytes;
  return {
    thing: thingOf('osd', id),
    kind: 'osd',
    label: id,
    name: `osd.${id}`,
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

const monitorItem = ({ inQuorum, name, reachable }: CephMonitorFacts): StatelessItem => ({
  thing: thingOf('mon', name),
  kind: 'monitor',
  variables: {},
  label: 'MON',
  name: `Ceph monitor ${name}`,
  status: monitorStatus(inQuorum, reachable),
});

function monitorStatus(inQuorum: boolean | undefined, reachable: boolean | undefined): string {
  if (inQuorum === undefined) return reachable === undefined ? 'unknown' : reachable ? 'answers' : 'does not answer';
  if (!inQuorum) return 'out of quorum';
  return reachable === false ? 'in quorum, not reached' : 'in quorum';
}

const managerItem = ({ active, name }: CephFacts['mgrs'][number]): StatelessItem => ({
  thing: thingOf('mgr', name),
  kind: 'manager',
  variables: {},
  label: active ? 'MGR ★' : 'MGR',
  name: `Ceph manager ${name}`,
  status: active === undefined ? 'unknown' : active ? 'active' : 'standby',
});

const mdsItem = ({ filesystem, name, rank }: CephFacts['mdss'][number]): StatelessItem => ({
  thing: thingOf('mds', name),
  kind: 'mds',
  variables: {},
  label: rank === undefined ? 'MDS' : 'MDS ★',
  name: `MDS ${name}`,
  status: rank === undefined ? 'standby' : `rank ${rank}`,
  details: [['File system', filesystem]],
});
