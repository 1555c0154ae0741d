import { successRatio } from '../../../src/rules/recordings.ts';
import { withMatcher } from '../../../src/rules/scope.ts';
import { ofCluster } from './query.ts';
import { job } from './shared.ts';

/** The share of successful scrapes of each rackwatch. Panels must work without the rule files, so it is computed here. */
export const scrapeSuccess = (window: string): string => withMatcher(successRatio(window).join(' '), () => job);

/** A condition for `orZero` and `orNoRow`: it has a result while Prometheus evaluates rackwatch.yml, even if rackwatch is down. */
export const hasRules = `instance:rackwatch_scrapes:success_ratio3m{${ofCluster}}`;

/** Ends the description of a panel that shows alerts. */
export const ALERTS_NOTE =
  'Alerts that an outage, another alert or a maintenance explains are left out. Prometheus needs the rule files of rackwatch for this panel.';
