import { defineDashboard } from './kit/dashboard.ts';
import { type FaultScope, faultRow, stateOf } from './kit/findings.ts';
import { collapsed, line, row, top } from './kit/layout.ts';
import { variable } from './kit/shared.ts';
import * as delivery from './self/delivery.ts';
import * as data from './self/missing-data.ts';
import * as resources from './self/resources.ts';
import * as targets from './self/targets.ts';

const faults: FaultScope = { subjects: 'the monitoring', part: 'watching' };

export const self = defineDashboard({
  name: 'self',
  description: 'Health of rackwatch itself: reachable targets, age of the data, resource usage.',
  variables: [variable('source', 'Source', 'rackwatch_target_up')],
  rows: [
    top(
      line(
        3,
        [stateOf(faults), 4],
        targets.unreachableTargets,
        targets.failingCollectors,
        targets.oldestData,
        targets.exposedSeries,
      ),
      line(7, resources.scrapeDuration, data.successfulScrapes, resources.cpu, resources.memory),
      line(9, [targets.targets, 11], targets.slowestCollectors),
    ),
    row('Insights', line(8, resources.insights, data.namesMatchedBetweenSources)),
    faultRow(
      faults,
      line(7, targets.errorsByCode, data.errorsOfProcess),
      line(6, data.expectedButMissing, data.duplicateSeries),
      line(7, data.droppedSeriesAndSamples),
    ),
    collapsed(
      'Alert delivery',
      line(7, delivery.failedNotifications, delivery.droppedAlertsAndFailedRules, delivery.configurationAndMesh),
    ),
  ],
});
