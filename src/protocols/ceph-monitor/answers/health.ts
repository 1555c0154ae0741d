import { lookUp } from '../../../engine/look-up.ts';
import { entriesIn, numberIn, objectIn, objectsIn, requireObject, textIn } from '../../json.ts';

const statuses: Readonly<Record<string, 'ok' | 'warn' | 'error'>> = {
  HEALTH_OK: 'ok',
  HEALTH_WARN: 'warn',
  HEALTH_ERR: 'error',
};

const MAX_DETAILS_PER_CHECK = 50;

/** `health detail` */
export function decodeHealth(answer: unknown) {
  const health = requireObject(answer, 'health');
  return {
    status: lookUp(statuses, textIn(health, 'status') ?? ''),
    checks: entriesIn(health, 'checks').map(([name, check]) => ({
      /** Ceph's code, such as `OSD_DOWN`. */
      name,
      level: check['severity'] === 'HEALTH_ERR' ? ('error' as const) : ('warn' as const),
      /** Whether an operator has muted the check. `status` ignores muted checks. */
      muted: check['muted'] === true,
      /** Number of affected items, such as OSDs or PGs; absent before Octopus. */
      count: numberIn(objectIn(check, 'summary'), 'count'),
      /** Free text, never used as a label. `details` has a sentence for each affected item. */
      summary: textIn(objectIn(check, 'summary'), 'message') ?? '',
      details: objectsIn(check, 'detail')
        .slice(0, MAX_DETAILS_PER_CHECK)
        .flatMap((detail) => textIn(detail, 'message') ?? []),
    })),
  };
}
