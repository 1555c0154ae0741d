import { defineInsight, type FactsView } from '../engine/insight.ts';
import { emitKnown, gauge, info } from '../engine/metric.ts';
import { isRunning } from '../model/cluster-view.ts';
import { knownList } from '../model/known-list.ts';
import { isMisplaced } from '../model/members/joins/port-locations.ts';
import { knownInstancePorts, networkNames, portsByNetwork } from '../model/network/index-of-networks.ts';
import type { InstanceFacts } from '../sources/lxd/facts.ts';
import { ovnFacts } from '../sources/ovn/facts.ts';

const networkInfo = info('ovn_network_info', {
  help: 'Name and project of an OVN network in LXD.',
  labels: ['network', 'lxd_network', 'project'],
});

const portLabels = ['project', 'name', 'device', 'network', 'member'] as const;

const portUp = gauge('ovn_port_up', {
  help: '1 if the OVN port of an instance is up.',
  labels: portLabels,
});
const portMismatch = gauge('ovn_port_location_mismatch', {
  help: '1 if OVN has bound the port to a different member than LXD or Incus reports for the instance.',
  labels: portLabels,
});

/** Maps OVN networks to their names in LXD. */
export const networks = defineInsight({
  name: 'networks',
  help: 'Names of the OVN networks in LXD.',
  metrics: [networkInfo],
  derive({ facts, emit }) {
    const names = networkNames(facts);
    for (const network of listNetworks(facts)) {
      if (!/^(lxd|incus)-net\d+$/.test(network)) continue;
      const { lxdNetwork = network, project = '' } = names.get(network) ?? {};
      emit(networkInfo, { network, lxd_network: lxdNetwork, project }, 1);
    }
  },
});

/** Without the northbound database, the networks are derived from ports and gateways. */
const listNetworks = (facts: FactsView): ReadonlySet<string> =>
  new Set([
    ...(knownList(facts, ovnFacts, 'networks') ?? []).map(({ network }) => network),
    ...portsByNetwork(facts).keys(),
    ...(knownList(facts, ovnFacts, 'gateways') ?? []).map(({ network }) => network),
  ]);

/** One series per network device of an instance. Can be disabled for large clusters. */
export const ports = defineInsight({
  name: 'ports',
  help: 'OVN ports of the instances: state and location.',
  metrics: [portUp, portMismatch],
  derive({ facts, emit }) {
    const names = networkNames(facts);
    for (const port of knownInstancePorts(facts)) {
      const { device, instance, member, network, state } = port;
      // Falls back to the instance UUID and the network name from OVN if the names in LXD are unknown.
      const labels = {
        project: instance?.project ?? '',
        name: instance?.name ?? port.instanceUuid,
        device,
        network: names.get(network)?.lxdNetwork ?? network,
        member: member ?? expectedMemberOf(instance),
      };
      if (state !== undefined) emit(portUp, labels, Number(state === 'up'));
      emitKnown(emit, portMismatch, labels, isMisplaced(facts, port));
    }
  },
});

/** The port of a running instance without a chassis belongs on the member of the instance. */
const expectedMemberOf = (instance: InstanceFacts | undefined): string =>
  instance && isRunning(instance) ? instance.member : '';
