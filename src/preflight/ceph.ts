import { enumerate, plural } from '../checks/framework/finding.ts';
import type { OsdUnit } from '../model/redundancy/services/ceph.ts';
import { isFresh } from '../model/storage/ceph-layout.ts';
import { thingId } from '../model/things.ts';
import { type CephFacts, cephFacts } from '../sources/ceph/facts.ts';
import { judgeMonitorHosts } from './monitor-hosts.ts';
import { type Cluster, fateOf, isHostDown, isOff, type Reboot } from './reboot.ts';
import { already, type Outcome, unknown } from './result.ts';

type Ceph = Partial<CephFacts>;

/** Only current data prove anything. */
export const currentCeph = ({ facts }: Cluster): Ceph | undefined =>
  facts.of(cephFacts).find((target) => target.up && isFresh(target.facts))?.facts;

/** Flags that keep Ceph from handling the stop or the return of an OSD. */
const harmfulFlags: Readonly<Record<string, string>> = {
  noup: 'OSDs cannot come back',
  nodown: 'requests to stopped OSDs hang',
  noin: 'OSDs that were marked out stay out',
  norecover: 'OSDs do not catch up',
  pauserd: 'clients cannot read',
  pausewr: 'clients cannot write',
};

/** Health checks that do the same, whether they are muted or not. */
const harmfulChecks: Readonly<Record<string, readonly [text: string, remedy: string]>> = {
  OSD_FULL: ['an OSD is full, which blocks writes and recovery', 'free space, or add OSDs'],
  MON_DISK_CRIT: ['a monitor is about to stop because its disk is full', 'free space on its disk'],
};

/** Tests that Ceph's data are current, and that it is able to handle a reboot. */
export function judgeCephState(reboot: Reboot): readonly Outcome[] {
  const [target] = reboot.facts.of(cephFacts);
  const ceph = currentCeph(reboot);
  if (!ceph) return target ? judgeStaleData(reboot, target.facts) : [];
  const unread = (['osds', 'pools', 'mons', 'filesystems', 'health'] as const).filter((key) => ceph[key] === undefined);
  if (unread.length > 0) {
    const text = `Ceph did not return ${enumerate(unread, 5)}`;
    const remedy = 'enable or repair its collectors osds, pools, monitors, daemons and health';
    return [unknown({ check: 'RackwatchCollectorFailing', thing: thingId('ceph', 'data'), text, remedy })];
  }
  const { locate, osds } = reboot.services;
  const isAffected =
    reboot.moving.size > 0 || osds.some(({ host, works }) => works && fateOf(reboot, host) !== 'stays');
  const doubts = judgeMonitorHosts(ceph, locate);
  return isAffected ? [...doubts, ...judgeFlags(ceph), ...judgeHealth(reboot, ceph, osds)] : doubts;
}

function judgeStaleData({ facts, member }: Reboot, { quorum, staleReasons = [] }: Ceph): readonly Outcome[] {
  const thing = thingId('ceph', 'quorum');
  if (quorum === 'no' && !isOff(facts, member))
    return [already({ check: 'CephQuorumLost', thing, text: 'Ceph has no quorum', remedy: 'bring back its monitors' })];
  if (staleReasons.length === 0) return [];
  const text = `the data of Ceph are out of date (${staleReasons.join(', ').replaceAll('_', ' ')})`;
  const remedy = 'make sure that a manager runs and reaches the monitors';
  return [unknown({ check: 'CephDataStale', thing: thingId('ceph', 'data'), text, remedy })];
}

const allChecks = ({ health }: Ceph) => [...(health?.checks ?? []), ...(health?.muted ?? [])];

function judgeFlags(ceph: Ceph): readonly Outcome[] {
  const check = 'CephFlagLeftSet';
  const global = Object.entries(harmfulFlags)
    .filter(([flag]) => ceph.health?.flags.includes(flag))
    .map(([flag, effect]) => {
      const remedy = `run ceph osd unset ${flag.replace(/^pause.*/, 'pause')}`;
      return already({ check, thing: thingId('ceph', flag), text: `the flag ${flag} is set, so ${effect}`, remedy });
    });
  const group = allChecks(ceph).find(({ name }) => name === 'OSD_FLAGS');
  if (!group) return global;
  const { details = [] } = group;
  const thing = thingId('ceph', 'OSD_FLAGS');
  if (details.length === 0) {
    const remedy = 'set monitor_keyring, or use the global noout instead of ceph osd set-group';
    return [...global, unknown({ check, thing, text: 'some OSDs have flags that the managers do not name', remedy })];
  }
  const harmful = details.filter((line) => !line.endsWith(' has flags noout'));
  const remedy = 'remove all flags but noout with ceph osd unset-group';
  return harmful.length === 0 ? global : [...global, already({ check, thing, text: enumerate(harmful), remedy })];
}

function judgeHealth(reboot: Reboot, ceph: Ceph, osds: readonly OsdUnit[]): readonly Outcome[] {
  const { slowOps, unfoundObjects = 0 } = ceph.health ?? {};
  const outcomes = Object.entries(harmfulChecks)
    .filter(([name]) => allChecks(ceph).some((check) => check.name === name))
    .map(([name, [text, remedy]]) => already({ check: 'CephHealthError', thing: thingId('ceph', name), text, remedy }));
  // An OSD that hangs stays up for a while, or for good if only some of its peers are cut off.
  for (const { host, name, works } of osds)
    if (works && slowOps?.get(name) && fateOf(reboot, host) !== 'stops' && !isHostDown(reboot.facts, host)) {
      const text = `${name} has ${plural(slowOps.get(name) ?? 0, 'slow operation')}, and may hang`;
      outcomes.push(already({ check: 'CephSlowOps', thing: name, text, remedy: 'wait, or restart this OSD' }));
    }
  if (unfoundObjects === 0) return outcomes;
  const text = `Ceph finds no current copy of ${plural(unfoundObjects, 'object')}`;
  const remedy = 'bring back the OSDs that have them';
  return [...outcomes, already({ check: 'CephObjectsUnfound', thing: thingId('ceph', 'unfound'), text, remedy })];
}
