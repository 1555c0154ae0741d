import { type BmcFacts, bmcFacts } from '../../sources/bmc/facts.ts';
import { listThings } from './things.ts';

type ComponentKind = BmcFacts['components'][number]['kind'];

/** Parts that can be removed or disappear from the BMC after a failure. */
const parts: readonly ComponentKind[] = ['drive', 'memory', 'processor', 'controller', 'volume', 'battery'];

/**
 * Power supplies, fans and parts of a server. Many BMCs list none while the host is off. An absent power supply does
 * not count as missing, because BmcPsuRemoved reports it. Other absent parts count as missing.
 */
export const bmcThings = listThings(bmcFacts, (facts) => {
  const { components, componentsComplete, fans, fansComplete, member, powerOn } = facts;
  const { powerSupplies, powerSuppliesComplete } = facts;
  if (!powerOn) return [];
  const present = components?.filter(({ health }) => health !== 'absent') ?? [];
  const ofKind = (kind: ComponentKind) => ({
    kind,
    things: present
      .filter((part) => part.kind === kind)
      .map((part) => ({ name: partName(part), member, slot: part.id })),
    // Earlier releases stored a part once for each BMC list that contains it. These duplicates are not missing.
    unread: present.filter((part) => part.kind === kind).flatMap(({ aliases = [] }) => aliases.map(partName)),
  });
  return [
    powerSupplies &&
      powerSuppliesComplete && {
        kind: 'power_supply',
        things: powerSupplies.map((supply) => ({ name: partName(supply), member, slot: supply.id })),
      },
    powerSupplies && {
      kind: INSTALLED_SUPPLY,
      things: powerSupplies.filter(({ isPresent }) => isPresent).map((supply) => ({ name: partName(supply), member })),
      // This kind is never missing. A supply that is no longer listed is reported as a missing `power_supply`.
      unread: 'others',
    },
    // A fan header without a reading may be unused, unless it had a reading before.
    fans &&
      fansComplete && {
        kind: 'fan',
        things: fans.flatMap(({ name, number, hasSpeed }) =>
          hasSpeed ? [{ name: partName({ id: number, name }), member }] : [],
        ),
      },
    ...(components && componentsComplete ? parts.map(ofKind) : []),
  ];
});

/** Inventory kind that records which slots ever had a power supply. BMCs also list slots that were always empty. */
export const INSTALLED_SUPPLY = 'installed_power_supply';

/** The vendor's name of a part, followed by the identifier that the BMC assigns to it. */
export const partName = ({ id, name }: { readonly id: string; readonly name: string }): string =>
  id === name ? name : `${name} (${id})`;
