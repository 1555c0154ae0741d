import { parseInstancePort } from '../lxd-names.ts';
import type { Vswitch } from './client.ts';

/** The interface of an instance that has crashed remains in the database, with an error. */
export const listInstanceInterfaces = (vswitch: Vswitch) =>
  [...vswitch.table('Interface').rows.values()].filter(
    ({ error, external_ids }) => external_ids.has('iface-id') && error === undefined,
  );

/** ovn-controller sets `ovn-installed` once an interface has its flows. If several have the same port, it picks one. */
export function listUninstalledPorts(vswitch: Vswitch) {
  const installed = new Set<string>();
  const others = new Set<string>();
  for (const { external_ids: ids } of listInstanceInterfaces(vswitch))
    (ids.get('ovn-installed') === 'true' ? installed : others).add(ids.get('iface-id') ?? '');
  return [...others.difference(installed)].flatMap((name) => parseInstancePort(name) ?? []);
}
