import { gauge } from '../../../engine/metric.ts';
import { type SnmpValue, toMac, toNumber } from '../../../protocols/snmp/value.ts';
import type { Interface, Interfaces, SwitchCollector, SwitchDevice } from '../device.ts';
import type { LagPortFacts } from '../facts.ts';
import { ifStackColumns, lagColumns } from '../mib.ts';

const inSync = gauge('switch_lag_member_in_sync', {
  help: '1 if the port carries traffic for its bundle (link aggregation group), 0 if not.',
  labels: ['switch', 'ifName', 'lag'],
});

// Bits of the LACP port state (IEEE 802.1AX-2020 §6.4.2.3). In SNMP BITS, bit 0 is the most significant bit.
const AGGREGATION = 0x20;
const SYNC_COLLECTING_DISTRIBUTING = 0x10 | 0x08 | 0x04;
const UP = 1;
const DOWN = 2;

const lacpStateOf = (value: SnmpValue | undefined): number | undefined =>
  Buffer.isBuffer(value) ? value[0] : undefined;

export const lags: SwitchCollector = {
  name: 'lags',
  help: 'Ports in bundles, with LACP or static, and whether they carry traffic.',
  metrics: [inSync],
  async collect({ client, emit, signal }) {
    const interfaces = await client.interfaces(signal);
    const rows = await client.snmp.walk(lagColumns, signal);
    const lagMibPorts = [...rows].flatMap(([index, row]) => {
      const port = interfaces.byIndex.get(index);
      const bundle = port && (findLacpBundle(index, row, interfaces) ?? findStaticBundle(index, row, port, interfaces));
      return bundle ? [{ port, ...bundle }] : [];
    });
    const bundlePorts = lagMibPorts.length > 0 ? lagMibPorts : await readInterfaceStack(client, interfaces, signal);
    return {
      lagPorts: bundlePorts.map(({ bundle, isInSync: wasInSync, partner, port }): LagPortFacts => {
        const { ifName, numericColumns } = port;
        // LACP cannot update its state without a link.
        const isInSync = wasInSync && numericColumns.ifOperStatus !== DOWN;
        const lag = interfaces.byIndex.get(bundle)?.ifName ?? '';
        emit(inSync, { switch: client.name, ifName, lag }, isInSync ? 1 : 0);
        return { ifName, bundle: lag, isInSync, ...(partner === undefined ? {} : { partner }) };
      }),
    };
  },
};

/** Fallback for switches without IEEE8023-LAG-MIB. In ifStackTable, a bundle's ports are the interfaces below it. */
async function readInterfaceStack(
  client: SwitchDevice,
  { all, byIndex }: Interfaces,
  signal: AbortSignal,
): Promise<readonly (BundleMembership & { readonly port: Interface })[]> {
  if (!all.some(isBundle)) return [];
  return [...(await client.snmp.walk(ifStackColumns, signal)).keys()].flatMap((index) => {
    const [upper = '', lower = ''] = index.split('.');
    const port = byIndex.get(lower);
    return port && isBundle(byIndex.get(upper)) ? [{ port, bundle: upper, isInSync: isUp(port) }] : [];
  });
}

const IF_TYPE_LAG = 161;
const isBundle = (port: Interface | undefined): boolean => port?.ifType === IF_TYPE_LAG;
const isUp = ({ numericColumns }: Interface): boolean => numericColumns.ifOperStatus === UP;

type Row = Readonly<Partial<Record<keyof typeof lagColumns, SnmpValue>>>;

interface BundleMembership {
  /** `ifIndex` of the bundle. */
  readonly bundle: string;
  readonly isInSync: boolean;
  readonly partner?: string | undefined;
}

/**
 * Returns the LACP bundle of a port. Returns undefined for the other rows that SNMP agents list: bundles themselves,
 * ports that cannot be aggregated, and ports without an LACP partner that either carry traffic (a static bundle) or
 * refer to a bundle that does not exist.
 */
function findLacpBundle(index: string, row: Row, { byIndex }: Interfaces): BundleMembership | undefined {
  const actorState = lacpStateOf(row.actorState);
  const attachedId = toNumber(row.attachedAggId) ?? 0;
  const bundle = String(attachedId || (toNumber(row.selectedAggId) ?? 0));
  const partner = partnerOf(row);
  if (actorState === undefined || !(actorState & AGGREGATION) || bundle === index) return undefined;
  const [isActorActive, isPartnerActive] = [actorState, lacpStateOf(row.partnerState) ?? 0].map(
    (state) => (state & SYNC_COLLECTING_DISTRIBUTING) === SYNC_COLLECTING_DISTRIBUTING,
  );
  const lacksPartner = row.partnerSystem !== undefined && partner === undefined && bundle !== '0';
  if (lacksPartner && (isActorActive || !byIndex.has(bundle))) return undefined;
  return { bundle, isInSync: attachedId !== 0 && isActorActive === true && isPartnerActive === true, partner };
}

/** System ID and key of the LACP partner. Ports with the same partner belong to one bond, even across switches. */
function partnerOf({ partnerKey, partnerSystem }: Row): string | undefined {
  const system = toMac(partnerSystem);
  return /[1-9a-f]/.test(system) ? `${system} ${toNumber(partnerKey) ?? ''}` : undefined;
}

/**
 * Returns the bundle of a port without LACP, from `attachedAggId` or `pagpGroupIfIndex`. The latter is the port's
 * own index if it is not in a bundle. Without LACP, the link state is the only information about the other end.
 */
function findStaticBundle(index: string, row: Row, port: Interface, all: Interfaces): BundleMembership | undefined {
  const attachedTo = String(toNumber(row.attachedAggId));
  const bundle = isBundle(all.byIndex.get(attachedTo)) ? attachedTo : String(toNumber(row.pagpGroupIfIndex) ?? 0);
  return bundle === '0' || bundle === index ? undefined : { bundle, isInSync: isUp(port) };
}
