/** The object that a URL of the API names, or whose snapshot, backup or volume it names. */
export interface Entity {
  readonly kind: 'instances' | 'networks' | 'storage-pools' | 'cluster/members';
  readonly project: string;
  readonly name: string;
}

const entityPath =
  /^\/1\.0\/(instances|networks|storage-pools|cluster\/members)\/([^/?]{1,255})(?:\/[^?]*)?(?:\?(.*))?$/;

/** @param project applies if the URL has none, as in the operations of LXD 5.0 */
export function decodeEntity(url: unknown, project = 'default'): Entity | undefined {
  const [, kind, name, query] = (typeof url === 'string' && entityPath.exec(url)) || [];
  if (name === undefined) return undefined;
  return {
    kind: kind as Entity['kind'],
    project: new URLSearchParams(query).get('project') ?? project,
    name: decodeName(name),
  };
}

/** Names can contain a percent sign that is not an escape. */
function decodeName(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
