import { codeOf } from '../../engine/errors.ts';
import { maxAge } from './ages.ts';
import type { Project } from './api.ts';
import { parseBoolean } from './limits.ts';

/** The part of `LxdCluster` that reads projects and their lists. */
export interface ProjectReader {
  projects(signal: AbortSignal): Promise<readonly Project[]>;
  getCached<T>(path: string, signal: AbortSignal, maxAgeMs?: number): Promise<T>;
}

/** Object types for which a project either has its own objects or uses those of the `default` project. */
export type ProjectFeature = 'images' | 'networks';

/**
 * Whether the project has its own objects. Otherwise its list contains those of the `default` project.
 * https://documentation.ubuntu.com/lxd/latest/reference/projects/
 */
export const hasFeature = ({ config, name }: Project, feature: ProjectFeature): boolean =>
  name === 'default' || parseBoolean(config?.[`features.${feature}`]) === true;

/** Names of the projects with their own objects of this type. */
export const projectsWithFeature = async (
  cluster: ProjectReader,
  feature: ProjectFeature,
  signal: AbortSignal,
): Promise<readonly string[]> =>
  (await cluster.projects(signal)).filter((project) => hasFeature(project, feature)).map(({ name }) => name);

/** Lists the objects of a project; undefined if the project was deleted. */
export async function listInProject<T>(
  cluster: ProjectReader,
  feature: ProjectFeature,
  project: string,
  signal: AbortSignal,
): Promise<readonly T[] | undefined> {
  try {
    const path = `/1.0/${feature}?recursion=1&project=${encodeURIComponent(project)}`;
    // A cluster sends no event when it creates a network, or fails to.
    return await cluster.getCached<readonly T[]>(path, signal, feature === 'networks' ? maxAge.list : undefined);
  } catch (error) {
    // The `default` project cannot be deleted, so there `not_found` means that the server does not support the list.
    if (codeOf(error) === 'not_found' && project !== 'default') return undefined;
    throw error;
  }
}
