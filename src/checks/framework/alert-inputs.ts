import type { AlertDefinition } from './definition.ts';

/** Maps rule groups and `component` labels to their sources, where the names differ. */
const sourcesByName: Readonly<Record<string, readonly string[]>> = {
  lxd: ['lxd', 'incus'],
  hardware: ['bmc'],
  routes: ['frr'],
};

export const sourcesOf = (name: string): readonly string[] => sourcesByName[name] ?? [name];

/** These groups have alerts on several sources. */
const sharedGroups: readonly string[] = ['rackwatch', 'insights'];

/** The alert needs one of these sources. A name that is no source, such as `redundancy`, stands for any. */
export const sourcesOfAlert = ({ component, group, sources }: AlertDefinition): readonly string[] =>
  sharedGroups.includes(group) ? (sources ?? sourcesOf(component)) : sourcesOf(group);
