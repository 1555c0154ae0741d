import { LOSS_ROUNDS, probesFacts } from '../../sources/probes/facts.ts';
import type { FaultDefinition } from '../framework/definition.ts';
import { defineFault, mutedInMaintenance } from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { cluster, delay, template } from '../framework/template.ts';
import { findCutOffProbes, findProbeFaults, inALaterRound, lacksProbe, maxLosses } from './faults.ts';
import { internetUnreachable } from './internet.ts';
import { commandToRestartProxy } from './proxy-devices.ts';

const alert = { file: 'insights', component: 'services', sources: ['probes'] } as const;
const check = { part: 'services', find: findProbeFaults, lacksInput: lacksProbe } as const;

/** The name of the probe with its instances. The range covers the time for which the alert outlasts its finding. */
const title = template`{{ range printf "topk(1, last_over_time(rackwatch_alert_diagnosis_info{${cluster}=%q, thing=%q, title!=''}[5m]))" $labels.${cluster} $labels.thing | query }}{{ .Labels.title }}{{ else }}{{ $labels.name }}{{ end }}`;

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
    summary: template`Clients cannot use ${title}`,
    description: template`
      Its probe has failed for ${delay}. Check the service itself and its instance, then the
      firewall of its server and the MTU. The page Probes shows the path and the step that fails.
    `,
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
    severity: 'none',
    comment: ['Notifies nobody, because the alert of the cause names the service.'],
    for: ['3m', 'same as ProbeFailing'],
    summary: template`Another fault affects ${title}`,
    description: template`
      The probe of {{ $labels.name }} fails because of a fault on its path, which has an alert of its own. Repair that
      fault. The page Probes shows the path.
    `,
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
    summary: template`${title} keeps losing requests`,
    description: template`
      A part of the requests to {{ $labels.name }} has failed for ${delay}. Clients have to wait or to try again. Look for
      a backend that is down without a health check, a link with errors, or an overloaded service.
    `,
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
    summary: 'The host of rackwatch cannot send its probes',
    description: template`
      The probes fail before they leave the host of rackwatch, so the state of their services is unknown.
      Check its link, its routes and its resolver.
    `,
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
