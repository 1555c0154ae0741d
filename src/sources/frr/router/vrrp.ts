import { SourceError } from '../../../engine/errors.ts';
import { type JsonObject, listIn, numberIn, objectIn, textIn } from '../../../protocols/json.ts';
import { counterIn, excerpt, isSet, readList, readObject } from '../../../protocols/vty/json.ts';
import { tryParseItem, type UnparsedItem } from './unread.ts';

/** RFC 5798 section 6.4. */
export const vrrpStates = ['Initialize', 'Backup', 'Master'];

/** A virtual router on an interface, for one address family. */
export type VrrpRouter = ReturnType<typeof parseFamily>[number];

/**
 * Parses `show vrrp json`. Omits address families without a virtual address.
 * @throws SourceError protocol if the reply is not a list
 */
export function parseVrrp(json: unknown) {
  const unread: UnparsedItem[] = [];
  const routers = readList(json, 'the virtual routers').flatMap((value, index) => {
    const item = `virtual router ${index + 1}`;
    return tryParseItem(unread, item, () => {
      const router = readObject(value, 'the virtual router');
      const vrid = numberIn(router, 'vrid');
      if (vrid === undefined) throw new SourceError('protocol', `its vrid is not a number: ${excerpt(router['vrid'])}`);
      return (['v4', 'v6'] as const).flatMap((proto) =>
        tryParseItem(unread, `${item}, ${proto}`, () => parseFamily(vrid, proto, router)).flat(),
      );
    }).flat();
  });
  return { routers, unread };
}

function parseFamily(vrid: number, proto: 'v4' | 'v6', router: JsonObject) {
  const family = readObject(router[proto], proto);
  const addresses = readList(family['addresses'], 'its addresses').filter((address) => typeof address === 'string');
  if (addresses.length === 0) return [];
  const stats = objectIn(family, 'stats');
  const state = textIn(family, 'status') ?? '';
  if (!vrrpStates.includes(state)) throw new SourceError('protocol', `not a VRRP state: ${excerpt(state)}`);
  return [
    {
      vrid,
      proto,
      interface: textIn(router, 'interface') ?? '',
      /** macvlan interface with the virtual addresses; empty if there is none. */
      subinterface: textIn(family, 'interface') ?? '',
      /** One of `vrrpStates`. */
      state,
      /** Disabled in the configuration. */
      shutdown: isSet(router, 'shutdown'),
      /** Configured priority. Requires FRR 10 or later. */
      priority: numberIn(family, 'priority') ?? numberIn(router, 'priority'),
      effectivePriority: numberIn(family, 'effectivePriority'),
      transitions: counterIn(stats, 'transitions'),
      advertisementsSent: counterIn(stats, 'adverTx'),
      advertisementsReceived: counterIn(stats, 'adverRx'),
      gratuitousArpSent: counterIn(stats, 'garpTx'),
      neighborAdvertisementsSent: counterIn(stats, 'neighborAdverTx'),
      addresses,
    },
  ];
}

export interface Device {
  readonly hasCarrier: boolean;
  /** Addresses with prefix length: `192.0.2.11/24`. */
  readonly addresses: readonly string[];
}

/** Parses `show interface NAME json`; undefined if the interface does not exist. */
export function parseDevice(json: unknown, name: string): Device | undefined {
  const device = objectIn(json, name);
  const status = textIn(device, 'operationalStatus');
  if (status === undefined) return undefined;
  const addresses = listIn(device, 'ipAddresses').flatMap((address) => textIn(address, 'address') ?? []);
  return { hasCarrier: status === 'up', addresses };
}
