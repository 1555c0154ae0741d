import { gauge } from '../../../engine/metric.ts';
import { type SnmpValue, toMac, toNumber } from '../../../protocols/snmp/value.ts';
import type { Interface, Interfaces, SwitchCollector, SwitchDevice } from '../device.ts';
import type { LagPortFacts } from '../facts.ts';
import { ifStackColumns, lagColumns } from '../mib.ts';

const inSync = gauge('switch_lag_member_in_sync', {
  help: '1 if the port carries traffic of its bundle, 0 if not.',
  labels: ['switch', 'ifName', 'lag'],
});

// Bits of the LACP port state (IEEE 802.1AX-2020 §6.4.2.3). In SNMP BITS, bit 0 is the most significant bit.
const AGGREGATION = 0x20;
const IN_SYNC_AND_ACTIVE = 0x10 | 0x08 | 0x04;
const UP = 1;

const stateOf = (value: SnmpValue | undefined): number | undefined => (Buffer.isBuffer(value) ? value[0] : undefined);

export const lags: SwitchCollector = {
  name: 'lags',
  help: 'Ports in bundles, with LACP or static, and whether they carry traffic.',
  metrics: [inSync],
  async collect({ client, emit, signal }) {
    const interfaces = await client.interfaces(signal);
    const rows = await client.snmp.walk(lagColumns, signal);
    const lagMibPorts = [...rows].flatMap(([index, row]) => {
      const port = interfaces.byIndex.get(index);
      const bundle = port && (negotiatedBundle(index, row, interfaces) ?? staticBundle(index, row, port, interfaces));
      return bundle ? [{ port, ...bundle }] : [];
    });
    const bundlePorts = lagMibPorts.length > 0 ? lagMibPorts : await readInterfaceStack(client, interfaces, signal);
    return {
      lagPorts: bundlePorts.map(({ bundle, isInSync, partner, port: { ifName } }): LagPortFacts => {
        const lag = interfaces.byIndex.get(bundle)?.ifName ?? '';
        emit(inSync, { switch: client.name, ifName, lag }, isInSync ? 1 : 0);
        return { ifName, bundle: lag, isInSync, ...(partner === undefined ? {} : { partner }) };
      }),
    };
  },
};

/** Fallback without IEEE8023-LAG-MIB: the ports of a bundle are the interfaces below it in ifStackTable. */
async function readInterfaceStack(
  client: SwitchDevice,
  { all, byIndex }: Interfaces,
  signal: AbortSignal,
): Promise<readonly (Bundle & { readonly port: Interface })[]> {
  if (!all.some(isBundle)) return [];
  return [...(await client.snmp.walk(ifStackColumns, signal)).keys()].flatMap((index) => {
    const [upper = '', lower = ''] = index.split('.');
    const port = byIndex.get(lower);
    return port && isBundle(byIndex.get(upper)) ? [{ port, bundle: upper, isInSync: isUp(port) }] : [];
  });
}

const IF_TYPE_LAG = 161;
const isBundle = (port: Interface | undefined): boolean => port?.ifType === IF_TYPE_LAG;
const isUp = ({ numbers }: Interface): boolean => numbers.ifOperStatus === UP;

type Row = Readonly<Partial<Record<keyof typeof lagColumns, SnmpValue>>>;

interface Bundle {
  /** `ifIndex` of the bundle. */
  readonly bundle: string;
  readonly isInSync: boolean;
  readonly partner?: string | undefined;
}

/**
 * Returns the LACP bundle of a port. Undefined for bundles themselves and for ports that cannot be aggregated, which
 * SNMP agents list as well. Also undefined for a port without an LACP partner if the port carries traffic (static
 * bundle) or its bundle does not exist.
 */
function negotiatedBundle(index: string, row: Row, { byIndex }: Interfaces): Bundle | undefined {
  const actor = stateOf(row.actorState);
  const attached = toNumber(row.attachedAggId) ?? 0;
  const bundle = String(attached || (toNumber(row.selectedAggId) ?? 0));
  const partner = partnerOf(row);
  if (actor === undefined || !(actor & AGGREGATION) || bundle === index) return undefined;
  const [isActorActive, isPartnerActive] = [actor, stateOf(row.partnerState) ?? 0].map(
    (state) => (state & IN_SYNC_AND_ACTIVE) === IN_SYNC_AND_ACTIVE,
  );
  const lacksPartner = row.partnerSystem !== undefined && partner === undefined && bundle !== '0';
  if (lacksPartner && (isActorActive || !byIndex.has(bundle))) return undefined;
  return { bundle, isInSync: attached !== 0 && isActorActive === true && isPartnerActive === true, partner };
}

/** System and key of the LACP partner. Ports with the same partner belong to one bond, even on two switches. */
function partnerOf({ partnerKey, partnerSystem }: Row): string | undefined {
  const system = toMac(partnerSystem);
  return /[1-9a-f]/.test(system) ? `${system} ${toNumber(partnerKey) ?? ''}` : undefined;
}

/**
 * Returns the bundle of a port without LACP, from `attachedAggId` or `pagpGroupIfIndex`. A port without a bundle has its
 * own index in `channel`. Without LACP, the link state is the only information about the other end.
 */
function staticBundle(index: string, row: Row, port: Interface, all: Interfaces): Bundle | undefined {
  const attachedTo = String(toNumber(row.attachedAggId));
  const bundle = isBundle(all.byIndex.get(attachedTo)) ? attachedTo : String(toNumber(row.pagpGroupIfIndex) ?? 0);
  return bundle === '0' || bundle === index ? undefined : { bundle, isInSync: isUp(port) };
}
