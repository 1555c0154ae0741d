import { entriesAt, itemAt, itemsAt, numberAt, requireItem, textAt } from './json.ts';

const statuses: Readonly<Record<string, 'ok' | 'warn' | 'error'>> = {
  HEALTH_OK: 'ok',
  HEALTH_WARN: 'warn',
  HEALTH_ERR: 'error',
};

const MAX_DETAILS_PER_CHECK = 50;

/** `health detail` */
export function decodeHealth(answer: unknown) {
  const health = requireItem(answer, 'health');
  return {
    status: statuses[textAt(health, 'status') ?? ''],
    checks: entriesAt(health, 'checks').map(([name, check]) => ({
      /** Ceph's code, such as `OSD_DOWN`. */
      name,
      level: check['severity'] === 'HEALTH_ERR' ? ('error' as const) : ('warn' as const),
      /** Whether an operator has muted the check. `status` ignores muted checks. */
      muted: check['muted'] === true,
      /** Number of affected items, such as OSDs or PGs; absent before Octopus. */
      count: numberAt(itemAt(check, 'summary'), 'count'),
      /** Free text, never used as a label. `details` has a sentence for each affected item. */
      summary: textAt(itemAt(check, 'summary'), 'message') ?? '',
      details: itemsAt(check, 'detail')
        .slice(0, MAX_DETAILS_PER_CHECK)
        .flatMap((detail) => textAt(detail, 'message') ?? []),
    })),
  };
}
