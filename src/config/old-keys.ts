import type { Problem } from './problems.ts';

type Mapping = Readonly<Record<string, unknown>>;

/** Paths of the mappings in which release 0.1.0 had `socket: PATH` instead of `endpoints`. */
const socketParents = /^sources\.frr\.(routers\.\d+\.)?lxd$/;

/** Replaces keys of earlier releases, with a warning for each. */
export function migrateKeys(value: unknown) {
  const warnings: Problem[] = [];
  const migrate = (node: unknown, path: readonly string[]): unknown => {
    if (Array.isArray(node)) return node.map((item, index) => migrate(item, [...path, String(index)]));
    if (typeof node !== 'object' || node === null) return node;
    const mapping = Object.fromEntries(
      Object.entries(node).map(([key, child]) => [key, migrate(child, [...path, key])]),
    );
    return socketParents.test(path.join('.')) ? migrateSocket(mapping, path, warnings) : mapping;
  };
  return { value: migrate(value, []), warnings };
}

function migrateSocket(mapping: Mapping, path: readonly string[], warnings: Problem[]): Mapping {
  const { socket, ...rest } = mapping;
  if (typeof socket !== 'string' || !socket.startsWith('/')) return mapping;
  const endpoints = [`unix://${socket}`];
  const message = `deprecated key: use endpoints: ${JSON.stringify(endpoints)}`;
  warnings.push({ path: [...path, 'socket'], message, atKey: true });
  return { ...rest, endpoints };
}
