import { sumOf } from '../../engine/lists.ts';
import { usedDiskBytesOf } from '../load.ts';
import { type DemoInstance, instances, networks, projects } from '../rack.ts';
import type { RackState } from '../state.ts';
import { ApiError, type ApiRequest, urlOf } from './request.ts';

/** LXD always has a default project. In the cluster, it contains the uplink and no instances. */
export const allProjects: readonly string[] = [...new Set(['default', ...projects])];

/** Projects with `features.images`; the others use the images of the default project. */
export const projectsWithImages: readonly string[] = ['default', 'ci'];

const GIB = 2 ** 30;

interface Limits {
  readonly instances?: number;
  readonly cpu?: number;
  readonly memoryGib?: number;
  readonly diskGib?: number;
}

const limits: Readonly<Record<string, Limits>> = {
  ci: { instances: 10, cpu: 48, memoryGib: 64 },
  games: { instances: 4, cpu: 24, memoryGib: 24, diskGib: 200 },
  lab: { instances: 10, cpu: 64, memoryGib: 96 },
};

function limitsOf(project: string, { faults }: RackState): Limits {
  const maxInstances = faults.instanceLimits.get(project);
  return { ...limits[project], ...(maxInstances === undefined ? {} : { instances: maxInstances }) };
}

function configOf(project: string, state: RackState): Record<string, string> {
  const { cpu, diskGib, instances: maxInstances, memoryGib } = limitsOf(project, state);
  return {
    'features.images': String(projectsWithImages.includes(project)),
    'features.networks': 'true',
    'features.networks.zones': 'true',
    'features.profiles': 'true',
    'features.storage.buckets': 'true',
    'features.storage.volumes': 'true',
    ...(maxInstances === undefined ? {} : { 'limits.instances': String(maxInstances) }),
    ...(cpu === undefined ? {} : { 'limits.cpu': String(cpu) }),
    ...(memoryGib === undefined ? {} : { 'limits.memory': `${memoryGib}GiB` }),
    ...(diskGib === undefined ? {} : { 'limits.disk': `${diskGib}GiB` }),
  };
}

/** `GET /1.0/projects?recursion=1` */
export const listProjects = ({ state }: ApiRequest) =>
  allProjects.map((name) => ({
    config: configOf(name, state),
    description: name === 'default' ? 'Default LXD project' : '',
    name,
    used_by: [
      ...instances.filter(({ project }) => project === name).map((instance) => urlOf('instances', instance.name, name)),
      urlOf('profiles', 'default', name),
      ...networks.filter(({ project }) => project === name).map((network) => urlOf('networks', network.name, name)),
    ],
  }));

/** `GET /1.0/projects/NAME/state`; a limit of -1 means no limit. */
export function showProjectState({ path: [name = ''], state }: ApiRequest) {
  if (!allProjects.includes(name)) throw new ApiError(404, 'Project not found');
  const projectInstances = instances.filter(({ project }) => project === name);
  const totalOf = (value: (instance: DemoInstance) => number) => sumOf(projectInstances, value);
  const { cpu = -1, diskGib, instances: maxInstances = -1, memoryGib } = limitsOf(name, state);
  return {
    resources: {
      containers: { Limit: -1, Usage: totalOf(({ kind }) => Number(kind === 'container')) },
      cpu: { Limit: cpu, Usage: totalOf(({ cpus }) => cpus) },
      disk: { Limit: limitInBytes(diskGib), Usage: totalOf((instance) => usedDiskBytesOf(instance, state)) },
      instances: { Limit: maxInstances, Usage: projectInstances.length },
      memory: { Limit: limitInBytes(memoryGib), Usage: totalOf(({ memoryBytes }) => memoryBytes) },
      networks: { Limit: -1, Usage: networks.filter(({ project }) => project === name).length },
      processes: { Limit: -1, Usage: 0 },
      'virtual-machines': { Limit: -1, Usage: totalOf(({ kind }) => Number(kind === 'virtual-machine')) },
    },
  };
}

const limitInBytes = (gib: number | undefined): number => (gib === undefined ? -1 : gib * GIB);
