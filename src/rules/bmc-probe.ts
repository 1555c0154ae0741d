import type { FaultDefinition } from '../checks/framework/definition.ts';
import { faultsByName } from '../checks/index.ts';
import { type Links, renderCondition } from './monitoring.ts';
import type { CommentedRule, RuleFile } from './rule.ts';

/* rackwatch keeps no state for the BMCs of `/probe`, so these rules pass on what each BMC says about itself. */

const probed = (selector: string): string =>
  `max without (instance, job, replica, protocol, state) (${selector} unless on (job, instance) rackwatch_build_info)`;

const unhealthy = (parts: string): string => probed(`{__name__=~"bmc_(${parts})_health", state=~"warning|critical"}`);

/** Discrete sensors have their own alerts, and the fans and voltages of a server that is off are no fault. */
const sensorsIn = (states: string): string =>
  `${probed(`bmc_sensor_state{state=~"${states}"}`)} == 1 unless on (cluster, member, sensor, number) {__name__=~"bmc_(discrete_state|sensor_unpowered_info)"} unless on (cluster, member) bmc_chassis_power_on == 0`;

const MEMBER = '{{ $labels.member }}';

const PARTS = 'memory|processor|storage_controller|volume|battery|manager|pcie_device|network_adapter|nic|redundancy';

const conditions: readonly (readonly [name: FaultDefinition['name'], expr: string, summary: string])[] = [
  ['BmcSilent', `${probed('bmc_up')} == 0`, `The BMC of ${MEMBER} does not respond`],
  ['BmcPoweredOff', `${probed('bmc_chassis_power_on')} == 0`, `${MEMBER} is powered off`],
  ['BmcPsuFailed', `${probed('bmc_psu_failed')} == 1`, `Power supply {{ $labels.psu }} of ${MEMBER} has failed`],
  [
    'BmcPsuInputLost',
    `${probed('bmc_psu_input_lost')} == 1`,
    `Power supply {{ $labels.psu }} of ${MEMBER} has no input`,
  ],
  ['BmcDriveUnhealthy', `${unhealthy('drive')} == 1`, `Drive {{ $labels.drive }} of ${MEMBER} is not healthy`],
  ['BmcPartUnhealthy', `${unhealthy(PARTS)} == 1`, `Part {{ $labels.id }} of ${MEMBER} is not healthy`],
  ['BmcSystemUnhealthy', `${unhealthy('system|chassis')} == 1`, `${MEMBER} is not healthy`],
  ['BmcChassisFault', `${probed('bmc_chassis_fault')} == 1`, `${MEMBER} reports a {{ $labels.fault }} fault`],
  ['BmcSensorCritical', sensorsIn('critical|nonrecoverable'), `{{ $labels.sensor }} of ${MEMBER} is critical`],
  ['BmcSensorWarning', sensorsIn('noncritical'), `{{ $labels.sensor }} of ${MEMBER} is out of its range`],
];

function renderRule([name, expr, summary]: (typeof conditions)[number], links: Links): CommentedRule {
  const fault = faultsByName.get(name) as FaultDefinition;
  const description = "The BMC's web page shows the details.";
  const { notes: _, rule } = renderCondition(fault, { expr, summary, description }, links);
  // A failed scrape must not end the alert.
  return { comment: [], rule: { ...rule, keep_firing_for: '5m', labels: { ...rule.labels, scrape: 'probe' } } };
}

export const renderBmcProbeFile = (links: Links): RuleFile => ({
  name: 'bmc-probe',
  comment: [
    'Only needed for BMCs that Prometheus scrapes through `/probe`. rackwatch does not judge those, and `limits:` does not apply.',
  ],
  groups: [{ name: 'rackwatch-bmc-probe', rules: conditions.map((condition) => renderRule(condition, links)) }],
});
