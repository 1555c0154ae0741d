import type { PreflightResponse, ReasonResponse } from '../http/responses/preflight.ts';

/** The ids of all that works on the member, as one word for the shell. */
export const listRunning = ({ units }: PreflightResponse): string =>
  units.flatMap(({ thing, works }) => (works ? [encodeURIComponent(thing)] : [])).join(',');

/**
 * Adds a reason for each id from `listRunning` that does not work now. An instance that no longer belongs to the member
 * was deleted or moved by its owner. A daemon that is not listed may just be down.
 */
export function requireRunning(result: PreflightResponse, ids: string): PreflightResponse {
  const states = new Map(result.units.map(({ thing, works }) => [encodeURIComponent(thing), works]));
  const missing = ids.split(',').filter((id) => id !== '' && !(states.get(id) ?? id.startsWith('instance.')));
  if (missing.length === 0) return result;
  const reasons = missing.map(decodeURIComponent).map(
    (thing): ReasonResponse => ({
      when: 'now',
      isUnknown: false,
      text: `${thing} is not back on ${result.member}`,
      check: 'ExpectedMissing',
      thing,
      remedy: 'wait, or start it',
    }),
  );
  // Without data, a daemon is missing from the list although it may work.
  if (result.answer === 'unknown' && missing.every((id) => !states.has(id))) return result;
  return { ...result, answer: 'no', reasons: [...reasons, ...result.reasons] };
}
