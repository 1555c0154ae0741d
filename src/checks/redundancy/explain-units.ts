import type { Service } from '../../model/redundancy/services/service.ts';
import { thingsOfHost } from '../../model/redundancy/survival/hosts.ts';
import type { Thing, ThingKind } from '../../model/things.ts';
import type { Finding } from '../framework/finding.ts';

/** With a known fault, these still work unless their finding has `isOutOfService`. */
const kindsThatKeepWorking: readonly ThingKind[] = ['server', 'instance', 'osd'];

const canStopUnit = ({ isOutOfService, part, state, subject }: Finding): boolean =>
  state === 'unknown' ||
  (state !== 'info' && part !== 'watching' && (isOutOfService || !kindsThatKeepWorking.includes(subject.kind)));

const isKnown = ({ state }: Finding): boolean => state !== 'unknown';

/** The findings that explain why units of a service do not work, and the number of units that may work after all. */
export function explainMissingUnits<F extends Finding>(
  { needs = [], units }: Service,
  findingsAbout: (thing: Thing) => readonly F[],
) {
  const faultsOf = (things: readonly Thing[]) => things.flatMap(findingsAbout).filter(canStopUnit);
  const ofService = faultsOf(needs);
  const missing = units
    .filter(({ works }) => !works)
    .map((unit) => {
      const own = faultsOf([...(unit.thing ? [unit.thing] : []), ...(unit.needs ?? [])]);
      const faults = own.some(isKnown) ? own : [...own, ...faultsOf(thingsOfHost(unit.host))];
      return { faults, isInDoubt: faults.length > 0 && !faults.some(isKnown) };
    });
  return {
    explaining: [...new Set([...missing.flatMap(({ faults }) => faults), ...ofService])],
    unitsInDoubt: Math.max(
      missing.filter(({ isInDoubt }) => isInDoubt).length,
      ofService.filter((one) => !isKnown(one)).length,
    ),
  };
}
