import { setMaxListeners } from 'node:events';
import { defineSource, type OpenSource, type TargetSettings, type TargetSpec } from '../../engine/source.ts';
import { attempt } from '../../protocols/probe/attempt.ts';
import { type Network, systemNetwork } from '../../protocols/probe/network.ts';
import { type ProbeGroup, results, shareOf } from './collectors/results.ts';
import { type ProbesConfig, probesConfig } from './config.ts';
import type { ProbesFacts, ProbeTarget } from './facts.ts';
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
    collectors: [results],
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
    return { name, background: true, client, isEmpty: () => client.probes.length === 0 };
  };
  const configured = group(
    'configured',
    config.targets.map((target) => new Probe(planConfigured(target))),
  );
  const names = new Set(configured.client.probes.map(({ plan }) => plan.target.name));
  let [derived, isListed] = [group('derived', []), false];
  return {
    targets: () => [...(names.size > 0 ? [configured] : []), ...(config.derived ? [derived] : [])],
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
    close: async () => closing.abort(),
  };
}
