import { defineSource } from '../../engine/source.ts';
import { SnmpClient, type SnmpOptions } from '../../protocols/snmp/client.ts';
import { availability, readSystem } from './collectors/availability.ts';
import { entities } from './collectors/entities.ts';
import { environment } from './collectors/environment.ts';
import { interfaces } from './collectors/interfaces.ts';
import { lags } from './collectors/lags.ts';
import { neighbors } from './collectors/neighbors.ts';
import { processors } from './collectors/processors.ts';
import { stacks } from './collectors/stacks.ts';
import { transceivers } from './collectors/transceivers.ts';
import { type SwitchTargetConfig, switchConfig } from './config.ts';
import { SwitchDevice } from './device.ts';
import type { SwitchFacts } from './facts.ts';

/** Traffic to these addresses does not leave this machine. */
const LOOPBACK = /^(127\.|::1$|localhost$)/;
const communityAdvice = 'it uses SNMPv2c, which sends the community unencrypted; create an SNMPv3 user';

export const networkSwitch = defineSource<typeof switchConfig, SwitchDevice, SwitchFacts>({
  name: 'switch',
  profile: {
    title: 'switch',
    healthyTexts: { network: 'All switches are healthy.' },
    unreachableAlert: () => 'SwitchDown',
    dashboards: { 'switch-component': 'rackwatch-switch', port: 'rackwatch-switch' },
  },
  configSchema: switchConfig,
  // Switches respond slowly: their CPUs are weak, and the SNMP agent runs with low priority.
  defaults: { min_age: '60s', timeout: '50s', stale_after: '5m' },
  open({ targets }, { log }) {
    const switches = targets.map((target) => ({ name: target.name, client: openDevice(target), background: true }));
    for (const { client, name } of switches) if (client.hasCleartextLogin) log.warn({ target: name }, communityAdvice);
    return {
      targets: () => switches,
      close: async () => void (await Promise.all(switches.map(({ client }) => client.snmp.close()))),
    };
  },
  async describe({ client, signal }) {
    const { version } = await readSystem(client.snmp, signal);
    return { version: version || undefined, advice: client.hasCleartextLogin ? [communityAdvice] : [] };
  },
  // The first collector determines whether the switch answers.
  collectors: [availability, interfaces, lags, neighbors, environment, entities, transceivers, processors, stacks],
});

const REQUEST_TIMEOUT_MS = 5000;

function openDevice(target: SwitchTargetConfig): SwitchDevice {
  const { address: host, name, port, user } = target;
  const client = new SnmpClient({ host, port, login: loginOf(target), timeoutMs: REQUEST_TIMEOUT_MS });
  return new SwitchDevice(name, client, user === undefined && !LOOPBACK.test(host));
}

function loginOf(target: SwitchTargetConfig): SnmpOptions['login'] {
  const community = target.community ?? target.community_file;
  if (community) return { community: () => community.reveal() };
  const password = target.password ?? target.password_file;
  if (target.user === undefined || !password) throw new Error(`the switch ${target.name} has no login`);
  const privacy = target.privacy === 'none' ? undefined : target.privacy;
  const privacyPassword = target.privacy_password ?? target.privacy_password_file ?? password;
  return {
    name: target.user,
    authentication: target.authentication,
    authenticationKey: () => password.reveal(),
    privacy,
    privacyKey: () => privacyPassword.reveal(),
    context: target.context,
  };
}
