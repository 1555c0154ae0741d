import { merge } from '../engine/merge.ts';
import { withAlertLabels } from './framework/alert-labels.ts';
import type { CheckInput } from './framework/check.ts';
import { withCommand } from './framework/commands.ts';
import { beginWait, confirmByEffects, pastOf, shareWaits } from './framework/confirmation.ts';
import type { FaultDefinition } from './framework/definition.ts';
import { type Evidence, keepUnrefuted, needsEvidence, withoutSuperseded } from './framework/evidence.ts';
import type { Finding } from './framework/finding.ts';
import { enumerate, titleOf } from './framework/finding.ts';
import { withKeptJoins } from './framework/kept-joins.ts';
import { hasLoneProject, withShortNames } from './framework/lone-project.ts';
import { componentFaults } from './hardware/components.ts';
import { driveFaults } from './hardware/drives.ts';
import { eventLogFaults } from './hardware/event-log.ts';
import { hostOverheating } from './hardware/overheating.ts';
import { sensorFaults } from './hardware/sensors.ts';
import { supplyFaults } from './hardware/supplies.ts';
import { addressFaults } from './instances/addresses.ts';
import { runWithExceptions } from './instances/exceptions.ts';
import { interfaceFaults } from './instances/interfaces.ts';
import { memoryFaults } from './instances/memory.ts';
import { processFaultsOfInstances } from './instances/processes.ts';
import { resourceFaults } from './instances/resources.ts';
import { stateFaults } from './instances/state.ts';
import { absenceFaults } from './members/absence.ts';
import { certificateFaults } from './members/certificates.ts';
import { withChangingServers } from './members/changing-servers.ts';
import { lxdDaemonFaults } from './members/daemon.ts';
import { hostFaults } from './members/hosts.ts';
import { maintenanceFaults } from './members/maintenance.ts';
import { nodeExporterFaults } from './members/node-exporter.ts';
import { operationFaults } from './members/operations.ts';
import { localPoolFaults } from './members/pools.ts';
import { systemDiskFaults } from './members/system-disks.ts';
import { datapathFaults } from './network/datapath.ts';
import { forwardFaults } from './network/forwards.ts';
import { linkTrafficFaults } from './network/link-traffic.ts';
import { linkFaults } from './network/links.ts';
import { networkFaults } from './network/networks.ts';
import { ovnControllerFaults } from './network/ovn-controllers.ts';
import { ovnDatabaseFaults } from './network/ovn-databases.ts';
import { ovnGatewayFaults } from './network/ovn-gateways.ts';
import { ovnNorthdFaults } from './network/ovn-northd.ts';
import { ovnPortFaults } from './network/ovn-ports.ts';
import { ovnQuorumFaults } from './network/ovn-quorum.ts';
import { ovnTunnelFaults } from './network/ovn-tunnels.ts';
import { switchCableFaults } from './network/switch-cables.ts';
import { switchHardwareFaults } from './network/switch-hardware.ts';
import { switchPortFaults } from './network/switch-ports.ts';
import { transceiverFaults } from './network/transceivers.ts';
import { probeFaults } from './probes/definitions.ts';
import { electionFaults } from './redundancy/elections.ts';
import { survivalFaults } from './redundancy/survival.ts';
import { redundancyFaults } from './redundancy/units.ts';
import { bfdFaults } from './routing/bfd.ts';
import { bgpFaults } from './routing/bgp.ts';
import { frrDaemonFaults } from './routing/daemons.ts';
import { exchangeFaults } from './routing/exchange.ts';
import { routeFaults } from './routing/routes.ts';
import { transitFaults } from './routing/transit.ts';
import { vrrpFaults } from './routing/vrrp.ts';
import { servedCertificateFaults } from './services/certificates.ts';
import { dnsServerFaults } from './services/dns-servers.ts';
import { dnsZoneFaults } from './services/dns-zones.ts';
import { dnssecFaults } from './services/dnssec.ts';
import { haproxyFaults } from './services/haproxy.ts';
import { haproxyBackendFaults } from './services/haproxy-backends.ts';
import { nsdFaults } from './services/nsd.ts';
import { ovnBalancerFaults } from './services/ovn-load-balancers.ts';
import { unboundFaults } from './services/unbound.ts';
import { cephDaemonFaults } from './storage/daemons.ts';
import { cephClientEvicted } from './storage/evictions.ts';
import { flagFaults } from './storage/flags.ts';
import { healthFaults } from './storage/health.ts';
import { latencyFaults } from './storage/latency.ts';
import { osdFaults } from './storage/osds.ts';
import { placementGroupFaults } from './storage/placement-groups.ts';
import { cephPoolFaults } from './storage/pools.ts';
import { stallFaults } from './storage/stalled.ts';
import { alertingFaults } from './watching/alerting.ts';
import { collectorFaults } from './watching/collectors.ts';
import { expectationFaults } from './watching/expectations.ts';
import { outage } from './watching/outage.ts';
import { explainByOutdated } from './watching/outdated-settings.ts';
import { processFaults } from './watching/process.ts';
import { defineLabelConflict, scrapeFaults } from './watching/scrapes.ts';
import { silentDeviceFaults } from './watching/silent-devices.ts';
import { silentSourceFaults } from './watching/silent-sources.ts';

const listed: readonly FaultDefinition[] = [
  ...silentSourceFaults,
  ...silentDeviceFaults,
  ...collectorFaults,
  ...absenceFaults,
  ...maintenanceFaults,
  ...localPoolFaults,
  ...stateFaults,
  ...addressFaults,
  ...interfaceFaults,
  ...memoryFaults,
  ...processFaultsOfInstances,
  ...hostFaults,
  ...nodeExporterFaults,
  ...systemDiskFaults,
  ...certificateFaults,
  ...operationFaults,
  ...lxdDaemonFaults,
  ...resourceFaults,
  ...supplyFaults,
  ...driveFaults,
  hostOverheating,
  ...componentFaults,
  ...sensorFaults,
  ...eventLogFaults,
  ...cephDaemonFaults,
  ...healthFaults,
  ...flagFaults,
  ...osdFaults,
  ...latencyFaults,
  ...stallFaults,
  cephClientEvicted,
  ...placementGroupFaults,
  ...cephPoolFaults,
  ...networkFaults,
  ...ovnGatewayFaults,
  ...ovnPortFaults,
  ...ovnDatabaseFaults,
  ...ovnQuorumFaults,
  ...ovnNorthdFaults,
  ...ovnTunnelFaults,
  ...ovnControllerFaults,
  ...datapathFaults,
  ...linkFaults,
  ...linkTrafficFaults,
  ...switchHardwareFaults,
  ...switchPortFaults,
  ...switchCableFaults,
  ...transceiverFaults,
  ...frrDaemonFaults,
  ...transitFaults,
  ...bgpFaults,
  ...exchangeFaults,
  ...bfdFaults,
  ...vrrpFaults,
  ...routeFaults,
  ...dnsServerFaults,
  ...dnsZoneFaults,
  ...dnssecFaults,
  ...unboundFaults,
  ...nsdFaults,
  ...haproxyFaults,
  ...haproxyBackendFaults,
  ...servedCertificateFaults,
  ...ovnBalancerFaults,
  ...forwardFaults,
  ...expectationFaults,
  outage,
  ...scrapeFaults,
  ...processFaults,
  ...alertingFaults,
  ...electionFaults,
  ...survivalFaults,
  ...redundancyFaults,
  ...probeFaults,
];

/** All faults, in the order of their checks and of their rules. Redundancy and probes read the other findings. */
export const faults: readonly FaultDefinition[] = [...listed, defineLabelConflict(listed)];

export const counters = faults.map(({ check }) => check?.counter).filter((counter) => counter !== undefined);

export const faultsByName: ReadonlyMap<string, FaultDefinition> = new Map(faults.map((fault) => [fault.name, fault]));

/** A text of the definition, with the things of its findings in place of `NAME`, and `(s)` in their number. */
export function fillIn(field: 'action' | 'stableText', findings: readonly [Finding, ...Finding[]]): string | undefined {
  const titles = [...new Set(findings.map(titleOf))];
  const text = faultsByName.get(findings[0].check)?.[field];
  return text?.replace('(s)', titles.length > 1 ? 's' : '').replace('NAME', () => enumerate(titles));
}

const worseFaults = new Map(
  faults.flatMap(({ explains = [], name }) => [explains].flat().map((lesser) => [lesser, name])),
);

/** Runs all checks. */
export function findFaults(input: CheckInput, evidence?: Evidence): readonly Finding[] {
  const findings: Finding[] = [];
  // They must explain no fault of a later check.
  const switchedOff: Finding[] = [];
  const past = pastOf(input);
  const isProjectOmitted = hasLoneProject(input);
  const context = merge(input, { check: '', findings });
  const previousByCheck = Map.groupBy(input.previousFindings ?? [], ({ check }) => check);
  for (const definition of faults) {
    const { check, name, delays } = definition;
    if (!check) continue;
    const own = { ...context, check: name };
    const supersededBy = worseFaults.get(name);
    const found = withAlertLabels(runWithExceptions(definition, check, own), definition, past).map((fault) => {
      const named = withCommand(isProjectOmitted ? withShortNames(fault) : fault, definition, input);
      const finding = supersededBy ? { ...named, supersededBy } : named;
      const oldEvidence = needsEvidence(finding) && !finding.oldEvidence ? evidence?.ofFound(finding) : undefined;
      return beginWait(oldEvidence ? { ...finding, oldEvidence } : finding, past, delays, oldEvidence?.readAtMs);
    });
    const previous = previousByCheck.get(name);
    const all = previous ? keepUnrefuted(found, previous, { definition, context: own, evidence, past }) : found;
    for (const finding of all) (finding.isSwitchedOff ? switchedOff : findings).push(finding);
  }
  const explained = explainByOutdated(withoutSuperseded(findings), input.outdated);
  const all = withChangingServers(shareWaits(withKeptJoins(confirmByEffects(explained), past), past), past);
  return switchedOff.length === 0 ? all : [...all, ...switchedOff];
}
