import { isIP } from 'node:net';
import type { Instance, ServerName } from '../../../protocols/lxd/api.ts';
import { parseAllowance, parseBoolean, parseBytes, parseCpus, parseTimestamp } from '../../../protocols/lxd/limits.ts';
import { isOnParentBridge, preventsMigration } from '../../../protocols/lxd/migration.ts';
import { listNics } from '../../../protocols/lxd/nics.ts';
import { type InstanceFacts, knownFacts, type NicFacts } from '../facts.ts';
import { readAcls, readProxies } from './network-facts.ts';

/** Default CPU and memory limits of virtual machines. Containers have no limits by default. */
const vmDefaults = ['1', '1GiB'] as const;

/**
 * Derives the facts of an instance from its configuration and state, with limits in bytes and CPUs.
 * @param standaloneName name of the server, because standalone servers report the location "none"
 * @param memoryOf returns the total memory of a member in bytes, to resolve limits given in percent
 */
export function readInstanceFacts(
  instance: Instance,
  standaloneName: string,
  memoryOf: (member: string) => number | undefined,
  server: ServerName,
): InstanceFacts {
  const config = instance.expanded_config ?? {};
  const usesVmDefaults = instance.type === 'virtual-machine' && instance.expanded_config;
  const [defaultCpus, defaultMemory] = usesVmDefaults ? vmDefaults : [];
  const readText = (key: string) => config[key] || undefined;
  const readNumber = (key: string) => Number(config[key]) || undefined;
  const isEnabled = (key: string) => parseBoolean(config[key]) || undefined;
  const devices = Object.values(instance.expanded_devices ?? {});
  const parentBridges = devices.filter(isOnParentBridge).flatMap((device) => device['parent'] ?? []);
  const member = ['none', ''].includes(instance.location) ? standaloneName : instance.location;
  const nics = readNics(instance);
  return {
    project: instance.project,
    name: instance.name,
    kind: instance.type,
    member,
    state: instance.status.toLowerCase(),
    lastPowerRunning: config['volatile.last_state.power'] === 'RUNNING',
    nics,
    pools: readPools(instance),
    ...knownFacts({
      configUnknown: instance.expanded_config ? undefined : true,
      lastUsedAt: parseTimestamp(instance.last_used_at),
      reportsAddresses: reportsAddresses(instance),
      hasMoreAddresses: hasMoreAddresses(instance),
      stateAgeMs: instance.stateAgeMs,
      innerAddresses: readInnerAddresses(instance, nics),
      proxies: unlessEmpty(readProxies(instance)),
      neverStarted: isNeverStarted(instance) || undefined,
      isEphemeral: instance.ephemeral || undefined,
      startProtected: isEnabled('security.protection.start'),
      architecture: instance.architecture || undefined,
      clusterGroup: readText('volatile.cluster.group')?.replace(/^@/, '') || undefined,
      placementGroup: readText('placement.group'),
      uuid: config['volatile.uuid'],
      evacuateOrigin: config['volatile.evacuate.origin'],
      evacuate: readText('cluster.evacuate'),
      hasLocalDevice: devices.some((device) => preventsMigration(device, server)) || undefined,
      parentBridges: unlessEmpty(parentBridges),
      memoryLimitBytes: parseBytes(config['limits.memory'] || defaultMemory, memoryOf(member)),
      cpuLimit: withAllowance(instance, parseCpus(config['limits.cpu'] || defaultCpus)),
      processes: readProcesses(instance),
      profiles: unlessEmpty(instance.profiles ?? []),
      exceptions: unlessEmpty(readExceptions(config)),
      startDelaySeconds: readNumber('boot.autostart.delay'),
      autorestart: isEnabled('boot.autorestart'),
      // `last-state` (Incus 6.21 and later) means the same as an unset key.
      autostart: config['boot.autostart'] === 'last-state' ? undefined : parseBoolean(config['boot.autostart']),
    }),
  };
}

/** The lower of both limits applies. A virtual machine ignores the allowance that a profile gives it. */
function withAllowance({ expanded_config: config, type }: Instance, cpus: number | undefined): number | undefined {
  const allowance = type === 'container' ? parseAllowance(config?.['limits.cpu.allowance']) : undefined;
  return allowance === undefined ? cpus : Math.min(allowance, cpus ?? allowance);
}

const EXCEPTION_PREFIX = 'user.rackwatch.';
/** Tenants can set any number of keys, of any length. */
const MAX_EXCEPTIONS = 50;
const MAX_EXCEPTION_LENGTH = 100;

function readExceptions(config: NonNullable<Instance['expanded_config']>): NonNullable<InstanceFacts['exceptions']> {
  const shorten = (text = '') => text.trim().slice(0, MAX_EXCEPTION_LENGTH);
  return Object.keys(config)
    .filter((key) => key.startsWith('user.') && key.toLowerCase().startsWith(EXCEPTION_PREFIX))
    .slice(0, MAX_EXCEPTIONS)
    .map((key) => [shorten(key.slice(EXCEPTION_PREFIX.length)), shorten(config[key])]);
}

function readProcesses({ expanded_config: config, state, type }: Instance): InstanceFacts['processes'] {
  const count = state?.processes ?? 0;
  const limit = Number(config?.['limits.processes']);
  return type === 'container' && count > 0 && limit > 0 ? { count, limit } : undefined;
}

/** Such an instance has the zero time of Go or the epoch as its last start, and no power state. */
const isNeverStarted = ({ expanded_config: config, last_used_at: startedAt, status }: Instance): boolean =>
  status === 'Stopped' &&
  startedAt !== undefined &&
  parseTimestamp(startedAt) === undefined &&
  config?.['volatile.last_state.power'] === undefined;

/** Without an agent, the server reports no processes, and guesses the addresses from leases and neighbour entries. */
const reportsAddresses = (instance: Instance): true | undefined =>
  (instance.state?.network && (instance.state.processes ?? 0) > 0 && !hasMoreAddresses(instance)) || undefined;

const hasMoreAddresses = ({ hasMoreDevices, state }: Instance) => hasMoreDevices ?? state?.hasMoreInterfaces;

function readNics(instance: Instance): NicFacts[] {
  const config = instance.expanded_config;
  return listNics(instance).map(({ addresses: ofAllScopes, device, hwaddr, settings }) => {
    const addresses = ofAllScopes.filter(({ scope }) => scope === 'global').map(({ address }) => address);
    const readLists = (key: string) => splitLists(settings[`ipv4.${key}`], settings[`ipv6.${key}`]);
    const network = settings['network'] ?? settings['parent'];
    // The address of an OCI container can have a prefix length.
    const fixed = readLists('address')
      .map((address) => address.replace(/\/\d+$/, ''))
      .filter((address) => isIP(address));
    const lacksIpv6 = addresses.length > 0 && !ofAllScopes.some(({ address }) => address.includes(':'));
    const last = splitLists(config?.[`volatile.${device}.last_state.ip_addresses`]);
    const assigned = [...fixed, ...last.filter((address) => !fixed.some((other) => isIP(other) === isIP(address)))];
    const optional = {
      network,
      hwaddr,
      interfaceName: settings['name'] === device ? undefined : settings['name'],
      hostName: config?.[`volatile.${device}.host_name`],
      nictype: settings['nictype'],
      vlan: settings['vlan'],
      hasNoIpv4: settings['ipv4.address'] === 'none' || undefined,
      isIpv6Off: lacksIpv6 || settings['ipv6.address'] === 'none' || undefined,
      isDisconnected: parseBoolean(settings['connected']) === false || undefined,
      fixedAddresses: unlessEmpty(fixed),
      acls: readAcls(settings),
      routes: unlessEmpty(readLists('routes')),
      assignedAddresses: unlessEmpty(assigned),
    };
    return { device, addresses, externalRoutes: readLists('routes.external'), ...knownFacts(optional) };
  });
}

const splitLists = (...lists: readonly (string | undefined)[]): string[] =>
  lists.flatMap((list) => list?.split(',') ?? []).map((item) => item.trim());

const unlessEmpty = <T>(list: readonly T[]) => (list.length > 0 ? list : undefined);

const readInnerAddresses = ({ state }: Instance, nics: readonly NicFacts[]) =>
  unlessEmpty(
    Object.values(state?.network ?? {})
      .flatMap(({ addresses }) => addresses ?? [])
      .filter(({ address, scope }) => scope === 'global' && !nics.some(({ addresses }) => addresses.includes(address)))
      .map(({ address }) => address),
  );

function readPools({ expanded_devices: devices }: Instance): string[] {
  const disks = Object.values(devices ?? {}).filter((device) => device['type'] === 'disk' && device['pool']);
  const rootFirst = disks.sort((a, b) => Number(b['path'] === '/') - Number(a['path'] === '/'));
  return [...new Set(rootFirst.map((disk) => disk['pool'] as string))];
}

/** Adds the devices from the last answer of its member to an instance that was listed without a configuration. */
export function withLastKnownDevices(instance: InstanceFacts, previous: InstanceFacts | undefined): InstanceFacts {
  const lastKnownState = previous?.configUnknown ? previous.lastKnownState : previous?.state;
  if (!instance.configUnknown || !previous || lastKnownState === undefined) return instance;
  const { exceptions, nics, pools, proxies, uuid } = previous;
  return { ...instance, nics, pools, lastKnownState, ...knownFacts({ exceptions, proxies, uuid }) };
}
