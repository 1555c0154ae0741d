/** The part of JSON Schema that describes our configuration. */
interface SchemaNode {
  readonly properties?: Readonly<Record<string, SchemaNode>>;
  readonly additionalProperties?: SchemaNode | boolean;
  readonly items?: SchemaNode;
  readonly anyOf?: readonly SchemaNode[];
  readonly [constraint: string]: unknown;
}

/** Constraints on a value by their keyword in JSON Schema. */
export type Constraints = Readonly<Record<string, unknown>>;

const keywords = ['type', 'enum', 'const', 'pattern', 'minLength', 'maxLength', 'minimum', 'maximum', 'minItems'];

/** Every key of a configuration with the constraints on its value; `[]` stands for an item and `*` for any name. */
export function listKeys(schema: SchemaNode): Readonly<Record<string, readonly Constraints[]>> {
  const keys = new Map<string, Constraints[]>();
  const visit = (node: SchemaNode, path: string): void => {
    const constraints = Object.fromEntries(Object.entries(node).filter(([name]) => keywords.includes(name)));
    if (Object.keys(constraints).length > 0) keys.set(path, [...(keys.get(path) ?? []), constraints]);
    for (const [child, childPath] of childrenOf(node, path)) visit(child, childPath);
  };
  visit(schema, '');
  return Object.fromEntries(keys);
}

const childrenOf = (node: SchemaNode, path: string): readonly (readonly [SchemaNode, string])[] => [
  ...Object.entries(node.properties ?? {}).map(
    ([name, child]) => [child, path === '' ? name : `${path}.${name}`] as const,
  ),
  ...(node.items ? [[node.items, `${path}[]`] as const] : []),
  ...(typeof node.additionalProperties === 'object' ? [[node.additionalProperties, `${path}.*`] as const] : []),
  ...(node.anyOf ?? []).map((alternative) => [alternative, path] as const),
];

/** JSON with one key per line. */
export function formatKeys(keys: ReturnType<typeof listKeys>): string {
  const lines = Object.entries(keys).map(([key, value]) => `${JSON.stringify(key)}: ${JSON.stringify(value)}`);
  return `{\n${lines.join(',\n')}\n}\n`;
}
