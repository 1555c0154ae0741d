import { countPgs } from '../../model/redundancy/services/pools.ts';
import { isOsdUp, takesData } from '../../model/storage/ceph-layout.ts';
import { thingId, thingOf } from '../../model/things.ts';
import type { CephFacts, CephOsdFacts, CephPoolFacts } from '../../sources/ceph/facts.ts';
import type { CheckInput } from '../framework/check.ts';
import type { Fault } from '../framework/finding.ts';
import { ofMember } from '../framework/finding.ts';
export const identifyOsd = ({ id, member }: Pick<CephOsdFacts, 'id' | 'member'>) => ({
  thing: thingOf('osd', id),
  labels: { osd: id },
  name: member === '' ? `osd.${id}` : `osd.${id} of ${member}`,
  ...ofMember(member),
});

/** Time for a new OSD to start, after it was marked in. */
const START_MS = 120_000;

/**
 * Reports the OSDs that are being added, or replaced by Ceph's procedure: out, emptied, stopped, destroyed, created,
 * filled. Ceph also marks a failed OSD out, but only an operator does that to a running one, or destroys one.
 */
export function findPlannedOsds(
  ceph: Partial<CephFacts>,
  { missing, nowMs, previousFindings = [] }: CheckInput,
): readonly Fault[] {
  const { health, osds = [], pools = [], reservedOsds = [] } = ceph;
  const begun = new Map(
    previousFindings.flatMap(({ plannedUntilMs, subject }) =>
      subject.kind === 'osd' && plannedUntilMs ? [[subject.keys.join(), plannedUntilMs]] : [],
    ),
  );
  // The monitors know it earlier than the managers.
  const counted: readonly Pick<CephPoolFacts, 'pgStates'>[] = health?.pgStates ? [health] : pools;
  const hasPgs = (...states: readonly string[]) => counted.some((pool) => countPgs(pool, ...states) > 0);
  const isCopying = hasPgs('peering', 'activating', 'recovering', 'recovery_wait', 'backfilling', 'backfill_wait');
  const work = { isCopying, lacksCopies: hasPgs('undersized'), nowMs };
  const failed = new Set(
    previousFindings.flatMap(({ isOutOfService, planned, thing }) => (isOutOfService && !planned ? thing : [])),
  );
  const gone = missing.filter(({ kind, name }) => kind === 'osd' && (begun.has(name) || reservedOsds.includes(name)));
  const added = reservedOsds
    .filter((id) => !gone.some(({ name }) => name === id))
    .map((id): Fault => {
      const [osd, untilMs] = [{ id, member: '' }, begun.get(id) ?? nowMs + START_MS];
      // The map of the OSDs can be older than the states of the placement groups.
      return isCopying && nowMs < untilMs
        ? step(osd, 'is being filled', untilMs)
        : { ...step(osd, 'is reserved for a new disk', untilMs), state: 'info' };
    });
  return [
    ...added,
    ...osds
      .filter(({ id }) => !failed.has(thingId('osd', id)))
      .flatMap((osd) => findStep(osd, begun.get(osd.id), work) ?? []),
    ...gone.map(({ member = '', name }) =>
      step({ id: name, member }, 'was removed, and is not replaced yet', nowMs + START_MS),
    ),
  ];
}

function step(osd: Pick<CephOsdFacts, 'id' | 'member'>, text: string, plannedUntilMs: number): Fault {
  const identity = identifyOsd(osd);
  return {
    ...identity,
    state: 'degraded',
    text: `${identity.name} ${text}`,
    isOutOfService: true,
    planned: 'absent',
    plannedUntilMs,
  };
}

interface Work {
  readonly isCopying: boolean;
  readonly lacksCopies: boolean;
  readonly nowMs: number;
}

/** @param untilMs from the last step, if the work has begun */
function findStep(
  osd: CephOsdFacts,
  untilMs: number | undefined,
  { isCopying, lacksCopies, nowMs }: Work,
): Fault | undefined {
  const whileOut = (text: string) => step(osd, text, nowMs + START_MS);
  if (isOsdUp(osd) && !takesData(osd))
    return isCopying ? whileOut('is out, and is being emptied') : { ...whileOut('is out'), state: 'info' };
  if (untilMs === undefined) return undefined;
  // If copies are missing, it has stopped before it was empty.
  if (!takesData(osd)) return lacksCopies ? undefined : whileOut('was taken out and stopped');
  if (isOsdUp(osd) && isCopying) return step(osd, 'is being filled', untilMs);
  if (nowMs >= untilMs) return undefined;
  // Ceph reports the copying some seconds after the start.
  return isOsdUp(osd) ? { ...step(osd, 'has started', untilMs), state: 'info' } : step(osd, 'is starting', untilMs);
}
