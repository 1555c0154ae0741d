import { setMaxListeners } from 'node:events';
import { openCluster } from '../../config/lxd-access.ts';
import { defineSource, type OpenSource, type TargetSettings, type TargetSpec } from '../../engine/source.ts';
import { LxdExec } from '../../protocols/lxd/exec.ts';
import { attempt } from '../../protocols/probe/attempt.ts';
import { type Network, systemNetwork } from '../../protocols/probe/network.ts';
import { internet, waitForRounds } from './collectors/internet.ts';
import { type ProbeGroup, results, shareOf } from './collectors/results.ts';
import { listUrlsByInstance, type ProbesConfig, probesConfig } from './config.ts';
import { INTERNET_TARGET, type ProbesFacts, type ProbeTarget } from './facts.ts';
import { InternetProbe, ROUND_SECONDS } from './internet-probe.ts';
import { Probe, type Send } from './probe.ts';
import { planConfigured, planDerived } from './requests.ts';

export const probesOn = (network: Network) =>
  defineSource<typeof probesConfig, ProbeGroup, ProbesFacts>({
    name: 'probes',
    profile: {
      title: 'Probes',
      healthyTexts: { services: 'No probe finds an outage.' },
      unreachableAlert: () => 'TargetSilent',
      dashboards: { probe: 'rackwatch-probes' },
    },
    configSchema: probesConfig,
    defaults: { min_age: '30s', timeout: '30s' },
    open: (config) => open(config, network),
    collectors: [results, internet],
  });

export const probes = probesOn(systemNetwork);

function open(config: ProbesConfig & TargetSettings, network: Network): OpenSource<ProbeGroup> {
  const closing = new AbortController();
  setMaxListeners(0, closing.signal);
  const send: Send = (request) => {
    closing.signal.throwIfAborted();
    return attempt(request, network, shareOf(config.timeout), closing.signal);
  };
  const group = (name: string, list: readonly Probe[]): TargetSpec<ProbeGroup> => {
    const client: ProbeGroup = { probes: list, send };
    return { name, scope: 'host', background: true, client, isEmpty: () => client.probes.length === 0 };
  };
  const configured = group(
    'configured',
    config.targets.filter(({ from }) => !from).map((target) => new Probe(planConfigured(target))),
  );
  const inside = openInternetProbes(config, send);
  const names = new Set(configured.client.probes.map(({ plan }) => plan.target.name));
  let [derived, isListed] = [group('derived', []), false];
  return {
    targets: () => [
      ...(names.size > 0 ? [configured] : []),
      ...(config.derived ? [derived] : []),
      ...(inside ? [inside.target] : []),
    ],
    setTargets(targets: readonly ProbeTarget[]) {
      const known = new Map(derived.client.probes.map((probe) => [JSON.stringify(probe.plan.target), probe]));
      const list = targets
        .filter(({ name }) => !names.has(name))
        .map((target) => known.get(JSON.stringify(target)) ?? new Probe(planDerived(target)));
      // As a new target, the first list is read at once, and counts as unread until then.
      const isFirst = !isListed && list.length > 0;
      isListed = true;
      if (isFirst) derived = group('derived', list);
      else derived.client.probes = list;
      return isFirst;
    },
    async close() {
      closing.abort();
      await inside?.close();
    },
  };
}

/** The limit for each response of the server, and so for the output of a program in an instance. */
const MAX_RESPONSE_BYTES = 2 ** 18;

function openInternetProbes(config: ProbesConfig, send: Send) {
  const urlsByInstance = listUrlsByInstance(config.targets);
  if (!config.lxd || urlsByInstance.size === 0) return undefined;
  const cluster = openCluster(config.lxd, MAX_RESPONSE_BYTES);
  const fromInstances = [...urlsByInstance].map(([from, urls]) => {
    const [project = '', instance = ''] = from.split('/');
    return new InternetProbe(from, urls, new LxdExec(cluster, { project, instance }));
  });
  const client = { probes: [], send, fromInstances };
  return {
    target: { name: INTERNET_TARGET, scope: 'internet', background: true, client },
    async close() {
      // Only a request that has ended can delete its output on the server.
      await waitForRounds(fromInstances, 1000 * (ROUND_SECONDS + 1));
      await cluster.close();
    },
  };
}
