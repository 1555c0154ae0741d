import type { FaultName } from '../../engine/fault-names.ts';
import type { HasSeen } from '../../engine/insight.ts';
import {
  hasSeenSupply,
  INSTALLED_SUPPLY,
  REPORTING_SUPPLY,
  reportsHealth,
} from '../../model/inventories/bmc-things.ts';
import { isInstalled, removedSupplies } from '../../model/redundancy/services/hardware.ts';
import { thingId, thingOf } from '../../model/things.ts';
import type { BmcFacts } from '../../sources/bmc/facts.ts';
import type { Find } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { type Fault, severityItems } from '../framework/finding.ts';
import { forEachServer, needsBmc } from './servers.ts';

type Supply = BmcFacts['powerSupplies'][number];

function describeSupply(
  supply: Supply,
  owner: string,
  check: FaultName,
  state: Fault['state'],
  stateText: string,
): Fault {
  const { aliases = [], formerly = supply, id, name } = supply;
  const former = [formerly, ...aliases].find((other) => other.id !== id);
  return {
    state,
    thing: thingOf('supply', owner, id),
    name: `${name} of ${owner}`,
    labels: { member: owner, psu: name, id },
    text: `power supply ${name} of ${owner} ${stateText}`,
    items: severityItems(['has failed', 'has no input power'].includes(stateText)),
    ...(former && { formerId: { check, thing: thingId('supply', owner, former.id) } }),
  };
}

/** A supply that never had a state is only not verified. Without any reading, its earlier presence counts as one. */
const hadState = (supply: Supply, target: string, hasSeen: HasSeen): boolean =>
  hasSeenSupply(supply, supply.isPresent ? REPORTING_SUPPLY : INSTALLED_SUPPLY, target, hasSeen);

/** Reports power supplies whose `supplyStateText` is a key of `severities`. */
const findSupplies = (severities: Readonly<Record<string, Fault['state']>>): Find =>
  forEachServer(({ bmc: { powerOn, powerSupplies = [] }, owner, target }, { check, hasSeen }) =>
    powerSupplies.flatMap((supply) => {
      const stateText = supplyStateText(supply);
      const state = severities[stateText];
      // Many BMCs do not report the state of power supplies while the server is off.
      if (state === undefined || (state === 'unknown' && powerOn === false)) return [];
      if (state === 'unknown' && !hadState(supply, target, hasSeen)) return [];
      return [describeSupply(supply, owner, check, state, stateText)];
    }),
  );

const bmcPsuFailed = defineFault({
  name: 'BmcPsuFailed',
  action: 'Replace the power supply NAME',
  inputs: ['bmc-supplies'],
  metrics: ['bmc_psu_failed', 'bmc_psu_configuration_error'],
  check: {
    part: 'hardware',
    needs: needsBmc('power-supplies'),
    find: findSupplies({
      'has failed': 'degraded',
      'does not match the others': 'degraded',
      'does not report whether it works': 'unknown',
    }),
  },
  alert: {
    group: 'bmc',
    component: 'hardware',
    severity: 'warning',
    for: ['2m', 'two readings of the BMC'],
    thingLabels: ['member', 'psu', 'id'],
    dashboard: ['rackwatch-hardware', 'Power supplies'],
  },
});

/** The worst state of a power supply, as the end of a sentence about it. */
export function supplyStateText(supply: Supply): string {
  if (!isInstalled(supply)) return 'not installed';
  if (supply.hasFailed) return 'has failed';
  if (supply.isInputLost) return 'has no input power';
  if (supply.isInputOutOfRange) return 'has an input voltage out of its range';
  if (supply.hasConfigurationError) return 'does not match the others';
  if (supply.isFailurePredicted) return 'predicts its failure';
  if (supply.isOff) return 'is switched off';
  return reportsHealth(supply) ? 'works' : 'does not report whether it works';
}

const bmcPsuInputLost = defineFault({
  name: 'BmcPsuInputLost',
  action: 'Check the cable and the feed of the power supply NAME',
  inputs: ['bmc-supplies'],
  metrics: ['bmc_psu_input_lost', 'bmc_psu_input_out_of_range'],
  check: {
    part: 'hardware',
    find: findSupplies({
      'has no input power': 'degraded',
      'has an input voltage out of its range': 'degraded',
    }),
  },
  alert: {
    group: 'bmc',
    component: 'hardware',
    severity: 'warning',
    for: ['2m', 'ignores the switchover of a transfer switch, and short voltage drops'],
    thingLabels: ['member', 'psu', 'id'],
    dashboard: ['rackwatch-hardware', 'Power supplies'],
  },
});

const bmcPsuFailurePredicted = defineFault({
  name: 'BmcPsuFailurePredicted',
  action: 'Replace the power supply NAME',
  inputs: ['bmc-supplies'],
  metrics: ['bmc_psu_failure_predicted'],
  check: {
    part: 'hardware',
    find: findSupplies({ 'predicts its failure': 'degraded' }),
  },
  alert: {
    group: 'bmc',
    component: 'hardware',
    severity: 'warning',
    for: ['15m', 'the cause may be a single reading of a fan or a temperature'],
    thingLabels: ['member', 'psu', 'id'],
    dashboard: ['rackwatch-hardware', 'Power supplies'],
  },
});

const bmcPsuRemoved = defineFault({
  name: 'BmcPsuRemoved',
  action: 'Insert the power supply NAME',
  metrics: ['bmc_psu_present'],
  check: {
    part: 'hardware',
    find: forEachServer(({ bmc, owner, target }, { check, hasSeen }) =>
      removedSupplies(bmc, target, hasSeen).map((supply) =>
        describeSupply(supply, owner, check, 'degraded', 'was removed'),
      ),
    ),
  },
  alert: {
    group: 'bmc',
    component: 'hardware',
    severity: 'warning',
    for: ['15m', 'time to exchange a power supply'],
    thingLabels: ['member', 'psu', 'id'],
    dashboard: ['rackwatch-hardware', 'Power supplies'],
  },
});

export const supplyFaults: readonly FaultDefinition[] = [
  bmcPsuFailed,
  bmcPsuInputLost,
  bmcPsuFailurePredicted,
  bmcPsuRemoved,
];
