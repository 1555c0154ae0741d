import { titleOnSingleServer } from '../../model/members/cluster-size.ts';
import { isMismatch, type Report } from './report.ts';

/** The part of the report that the text shows for one server. It keeps all problems, and all that is not verified. */
export const forSingleServer = (report: Report): Report => ({
  ...report,
  targets: report.targets.map((one) => ({ ...one, target: titleOnSingleServer(one.source, one.target) })),
  missing: report.missing.map((one) => ({
    ...one,
    targets: one.targets.map((name) => titleOnSingleServer(one.source, name)),
  })),
  untold: report.untold.map((one) => ({ ...one, target: titleOnSingleServer(one.source, one.target) })),
  // `layers` and `not_verified` name the sources that this server lacks.
  not_configured: [],
  without_input: { alerts: [], panels: {} },
  joins: report.joins.filter(isMismatch),
  next_failure: {
    ...report.next_failure,
    // One server can have two power supplies, or a bond.
    redundancy: report.next_failure.redundancy.filter(({ expected }) => expected > 1),
    member_loss: [],
  },
  series: { ...report.series, families: [] },
});
