import { unescape as percentDecode } from 'node:querystring';
import type { Operation } from './api.ts';

const kinds = [
  'instances',
  'networks',
  'network-acls',
  'profiles',
  'projects',
  'storage-pools',
  'cluster/members',
] as const;

/** The object that a URL of the API names, or whose snapshot, backup or volume it names. */
export interface Entity {
  readonly kind: (typeof kinds)[number];
  readonly project: string;
  readonly name: string;
}

const entityPath = new RegExp(String.raw`^/1\.0/(${kinds.join('|')})/([^/?]{1,255})(?:/[^?]*)?(?:\?(.*))?$`);

/** @param project applies if the URL has none, as in the operations of LXD 5.0 */
export function decodeEntity(url: unknown, project = 'default'): Entity | undefined {
  const [, kind, name, query] = (typeof url === 'string' && entityPath.exec(url)) || [];
  if (name === undefined) return undefined;
  return {
    kind: kind as Entity['kind'],
    project: new URLSearchParams(query).get('project') ?? project,
    // Names can contain a percent sign that is not an escape.
    name: percentDecode(name),
  };
}

/** The objects of an operation, the main one first. @param project that of its event */
export function entitiesOf({ metadata, resources }: Operation, project?: string): readonly Entity[] {
  const { instances, ...others } = resources ?? {};
  const urls = [metadata?.entity_url, instances, ...Object.values(others)].flat();
  return urls.map((url) => decodeEntity(url, project)).filter((entity) => entity !== undefined);
}
