import { lxdAccessKeys } from './lxd-access.ts';

type Mapping = Readonly<Record<string, unknown>>;

const isMapping = (value: unknown): value is Mapping => typeof value === 'object' && value !== null;

/** Whether the settings have a rule for instances, a probe from an instance, or a router in an instance of no named server. */
function namesInstances(value: unknown): boolean {
  if (!isMapping(value)) return false;
  const { from, instances, lxd } = value;
  if (from !== undefined || (Array.isArray(instances) && instances.length > 0)) return true;
  return isMapping(lxd) ? !lxd['endpoints'] : Object.values(value).some(namesInstances);
}

/** Gives the connection of the source `lxd` or `incus` to each source that needs one and has no `lxd` key. */
export function withClusterConnection(config: unknown): unknown {
  if (!isMapping(config) || !isMapping(config['sources'])) return config;
  const cluster = config['sources']['lxd'] ?? config['sources']['incus'];
  if (!isMapping(cluster)) return config;
  const lxd = Object.fromEntries(Object.entries(cluster).filter(([key]) => Object.hasOwn(lxdAccessKeys, key)));
  const sources = Object.entries(config['sources']).map(([name, settings]) => {
    const inherits = settings !== cluster && isMapping(settings) && !settings['lxd'] && namesInstances(settings);
    return [name, inherits ? { ...settings, lxd } : settings];
  });
  return { ...config, sources: Object.fromEntries(sources) };
}
