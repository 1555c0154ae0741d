import { describeError } from '../../../engine/errors.ts';
import { gauge } from '../../../engine/metric.ts';
import { maxAge } from '../../../protocols/lxd/ages.ts';
import type { PlacementGroup, Project, ProjectState } from '../../../protocols/lxd/api.ts';
import type { LxdCluster } from '../../../protocols/lxd/cluster.ts';
import { hasFeature } from '../../../protocols/lxd/project-lists.ts';
import { readEach } from '../../../protocols/lxd/read-each.ts';
import type { PlacementGroupFacts, ProjectFacts } from '../facts.ts';
import type { ProjectUseFacts } from '../limit-facts.ts';
import { type ClusterCollector, itemTimeoutMs } from './collector.ts';

const labels = ['project', 'resource'] as const;

const limit = gauge('lxd_project_limit', {
  help: 'Limit of the project, in bytes for memory and disk, otherwise a count.',
  labels,
});
const usage = gauge('lxd_project_usage', { help: 'Usage of a resource in the project, limited or not.', labels });

export const projects: ClusterCollector = {
  name: 'projects',
  help: 'Limits and usage of each project.',
  scope: 'cluster',
  metrics: [limit, usage],
  entryKeys: { projectUse: ['project', 'resource'], placementGroups: ['project', 'name'] },
  async collect({ client, config, emit, reportItemError, signal }) {
    const listedProjects = await client.projects(signal);
    const projectUse: ProjectUseFacts[] = [];
    await readEach({
      items: listedProjects,
      signal,
      timeoutMs: itemTimeoutMs(config),
      hasAnswered: true,
      async read(listed, deadline) {
        const project = listed.name;
        const { resources } = await readState(client, listed, deadline);
        for (const [resource, { Limit, Usage }] of Object.entries(resources)) {
          emit(usage, { project, resource }, Usage);
          if (Limit >= 0) emit(limit, { project, resource }, Limit);
          if (Limit > 0) projectUse.push({ project, resource, usedRatio: Usage / Limit, limit: Limit });
        }
      },
      onFailure(project, error) {
        if (hasLimits(project) || !isMissingRootDisk(error))
          reportItemError(`project ${project.name}`, error, ['projectUse']);
      },
    });
    const placementGroups = await readPlacementGroups(client, signal).catch((error: unknown) => {
      reportItemError('placement groups', error, ['placementGroups']);
      return [];
    });
    return { placementGroups, projectUse, projects: listedProjects.map(readProject) };
  },
};

/** The server loads all instances of the project for this, and only a usage with a limit can cause a fault. */
async function readState(client: LxdCluster, project: Project, signal: AbortSignal): Promise<ProjectState> {
  const path = `/1.0/projects/${encodeURIComponent(project.name)}/state`;
  if (!hasLimits(project)) {
    const errorTtlMs = (error: unknown) => (isMissingRootDisk(error) ? maxAge.unlimitedUsage : 0);
    const state = await client.getCached<ProjectState>(path, signal, maxAge.unlimitedUsage, errorTtlMs);
    // The cached state can have a limit that was removed since.
    if (Object.values(state.resources).every(({ Limit }) => Limit < 0)) return state;
  }
  return client.getCached(path, signal, maxAge.list);
}

const hasLimits = ({ config }: Project): boolean => Object.keys(config ?? {}).some((key) => key.startsWith('limits.'));

/**
 * LXD 5.21 and 6 cannot compute the usage of a project that uses the profiles of `default`, if such a profile defines
 * the root disk. `lxc project info` fails as well. The error is only reported for projects with limits.
 */
const isMissingRootDisk = (error: unknown): boolean => /Failed getting root disk device/.test(describeError(error));

function readProject(project: Project): ProjectFacts {
  const groups = (project.config?.['restricted.cluster.groups'] ?? '').split(',').map((group) => group.trim());
  const clusterGroups = groups.filter(Boolean);
  return {
    name: project.name,
    ownNetworks: hasFeature(project, 'networks'),
    ...(clusterGroups.length > 0 ? { clusterGroups } : {}),
  };
}

async function readPlacementGroups(client: LxdCluster, signal: AbortSignal): Promise<readonly PlacementGroupFacts[]> {
  if (!client.hasExtension('instance_placement_groups')) return [];
  const path = '/1.0/placement-groups?recursion=1&all-projects=true';
  return (await client.getCached<readonly PlacementGroup[]>(path, signal)).map(({ config, name, project }) => ({
    name,
    project: project ?? 'default',
    policy: config?.['policy'] === 'compact' ? 'compact' : 'spread',
    isStrict: config?.['rigor'] === 'strict',
  }));
}
