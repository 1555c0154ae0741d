import type { CheckInput, WatchedTarget } from '../checks/check.ts';
import { enumerate } from '../checks/finding.ts';
import { groupBy } from '../engine/list-at.ts';
import type { NotVerified } from '../model/not-verified/item.ts';
import { listNotVerified } from '../model/not-verified.ts';
import { listUnreported } from '../model/unreported.ts';

export type NotVerifiedItem = Omit<NotVerified, 'alerts'>;

/** From Incus 6.15, a read-only identity gets an empty stream and no error. Only the refused warnings reveal it. */
const mayLackEvents = ({ denied, refused, source, up }: WatchedTarget): boolean =>
  up && (refused.includes('events') || (source === 'incus' && denied.includes('warnings')));

/** What cannot be checked on this release, with these rights, or with these settings of the monitored system. */
export function listAllNotVerified({ facts, hasSeen, targets }: CheckInput): readonly NotVerifiedItem[] {
  const refusing = targets.filter(({ refused, up }) => up && refused.length > 0);
  return [
    ...listNotVerified(facts, hasSeen),
    ...[...groupBy(refusing, ({ source }) => source)].map(([source, group]) => {
      const collectors = [...new Set(group.flatMap(({ refused }) => refused))];
      return {
        source,
        subject: `the data of ${enumerate(collectors, collectors.length)}`,
        reason: 'the rights of rackwatch or the release do not allow reading them',
        remedy: '`rackwatch doctor` shows the error of each collector',
      };
    }),
    ...targets.filter(mayLackEvents).map(({ source }) => ({
      source,
      subject: 'failed operations, such as the start of an instance',
      reason: 'the identity of rackwatch may be refused events, or get only those of some projects',
      remedy: 'use a certificate without restrictions',
    })),
    ...listUnreported(facts).map(({ remedy, source, target, what }) => ({
      source,
      subject: what,
      reason: `${target === 'cluster' ? source : target} does not report it with its settings`,
      remedy,
    })),
  ];
}
