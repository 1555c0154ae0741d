import { LOSS_ROUNDS, probesFacts } from '../../sources/probes/facts.ts';
import type { FaultDefinition } from '../framework/definition.ts';
import { defineFault, mutedInMaintenance } from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { findCutOffProbes, findProbeFaults, inALaterRound, lacksProbe, maxLosses } from './faults.ts';
import { internetUnreachable } from './internet.ts';
import { commandToRestartProxy } from './proxy-devices.ts';

const alert = { group: 'insights', component: 'services', sources: ['probes'] } as const;
const check = { part: 'services', find: findProbeFaults, lacksInput: lacksProbe } as const;

const probeFailing = defineFault({
  name: 'ProbeFailing',
  action: 'Repair the service(s) NAME',
  command: commandToRestartProxy,
  inputs: ['probe-route', 'site-probe'],
  delays: [inALaterRound],
  explains: 'ProbeLosingRequests',
  check: { ...check, needs: { source: probesFacts, collectors: ['results'], subject: 'the result of the probes' } },
  alert: {
    ...alert,
    severity: 'critical',
    for: ['3m', 'longer than the boot of an instance, and than the other sources need to find a cause'],
    dashboard: ['rackwatch-probes', 'Faults'],
  },
});

const probePathCut = defineFault({
  name: 'ProbePathCut',
  action: 'Repair the path to NAME',
  delays: [inALaterRound],
  check,
  alert: {
    ...alert,
    // The alert of the cause names the service.
    severity: 'none',
    for: ['3m', 'same as ProbeFailing'],
    dashboard: ['rackwatch-probes', 'Faults'],
  },
});

const probeLosingRequests = defineFault({
  name: 'ProbeLosingRequests',
  action: 'Check the backends and links behind NAME',
  limit: maxLosses,
  check,
  alert: {
    ...alert,
    severity: 'warning',
    for: ['10m', `the finding ends after ${LOSS_ROUNDS.clean} rounds without a loss`],
    labels: mutedInMaintenance,
    dashboard: ['rackwatch-probes', 'Faults'],
  },
});

const probesCutOff = defineFault({
  name: 'ProbesCutOff',
  action: 'Repair the link, route or resolver of the host of rackwatch',
  delays: [ifItRepeats],
  check: { part: 'watching', find: findCutOffProbes },
  alert: {
    ...alert,
    component: 'rackwatch',
    severity: 'warning',
    for: ['5m', 'longer than the alerts about a silent cluster, which explain it'],
    dashboard: ['rackwatch-self', 'Faults'],
  },
});

/** The other probes take `InternetUnreachable` as a cause, so it comes first. */
export const probeFaults: readonly FaultDefinition[] = [
  internetUnreachable,
  probeFailing,
  probePathCut,
  probeLosingRequests,
  probesCutOff,
];
