export interface PartName {
  readonly name: string;
  readonly id: string;
}

/** A power supply or component. `PartIdentifier` makes its name and its id unique among the parts of its kind. */
export interface Part extends PartName {
  readonly kind?: string;
  /** Its number or label on the chassis, such as `2` or `Proc 2`. Missing unless the BMC is clear about it. */
  readonly place?: string | undefined;
  /** Only for IPMI: the number of its first sensor. */
  readonly sensorNumber?: string;
  /** Set if the part is only listed in some states, or while this field of its Redfish status is bad. */
  readonly listedFor?: 'state' | 'health' | 'rollup';
  /** Set if unlisted parts can have the same name. */
  readonly hasUnlistedNamesakes?: boolean;
  /** The name and id that releases up to 0.8 used, if one of them differs. */
  readonly formerly?: PartName | undefined;
  /** Names and ids of the same part in other lists of the BMC, or of its single sensors. */
  readonly aliases?: readonly PartName[];
}

/** What a sensor has in common with another one of its BMC, even if that one is unreadable. */
export interface SharedKeys {
  readonly name: boolean;
  /** Both are fans with a speed. */
  readonly fanName: boolean;
  /** Both are discrete sensors. That happens on boards with several controllers. */
  readonly number: boolean;
}

interface NumberedSensor {
  readonly name: string;
  readonly number: string;
  readonly entity?: string;
  readonly isFan: boolean;
  readonly isDiscrete: boolean;
}

export interface SensorIdentity {
  /** Unique together with the name. */
  readonly number: string;
  readonly shared: SharedKeys | undefined;
}

/** Limits the memory for a BMC that keeps changing its names. */
const MAX_SHARED_NAMES = 10_000;

/** Dell calls the sensors of all its supplies and processors "Status". */
const nounsByKind: Readonly<Record<string, string>> = { supply: 'PSU', processor: 'CPU' };

/**
 * Gives the parts and sensors of one BMC unique ids and names, and keeps those that are unique already. It remembers
 * which names are shared, so that a name doesn't change while another part is unreadable.
 */
export class PartIdentifier {
  readonly #sharedNames = new Set<string>();

  /** @param listed all supplies or all components, in an order that doesn't change */
  identifyParts<T extends Part>(listed: readonly T[]): T[] {
    // These ids are released. For IPMI, they only have a counter if the name is the same too.
    const parts = withUniqueIds(listed, ({ kind, name, sensorNumber }) => (sensorNumber ? `${kind} ${name}` : kind));
    const byId = Map.groupBy(parts, ({ id, kind }) => `${kind} ${id}`);
    const byName = Map.groupBy(parts, ({ kind, name }) => `${kind} ${name}`);
    const identified = parts.map((part) => {
      const { formerly, kind, sensorNumber } = part;
      if (kind === 'firmware') return part;
      const isIdShared = listRivals(part, byId.get(`${kind} ${part.id}`)).length > 0;
      const id = isIdShared ? `${part.id}-${sensorNumber}` : part.id;
      const namesakes = listRivals(part, byName.get(`${kind} ${part.name}`));
      const isNameShared = this.#isShared(`${kind} ${part.listedFor} ${part.name}`, namesakes.length > 0);
      const isTaken = (name: string) => byName.has(`${kind} ${name}`);
      const name = isNameShared || part.hasUnlistedNamesakes ? uniqueNameOf(part, namesakes, isTaken) : part.name;
      if (id === part.id && name === part.name) return part;
      return { ...part, id, name, formerly: formerly ?? { id: part.id, name: part.name } };
    });
    return withUniqueIds(identified, ({ kind }) => kind);
  }

  /** Sensors keep their names, because their metrics have the number too. Returns one entry for each sensor. */
  identifySensors(sensors: readonly NumberedSensor[]): SensorIdentity[] {
    const byName = Map.groupBy(sensors, ({ name }) => name);
    const byNumber = Map.groupBy(sensors, ({ number }) => number);
    return sensors.map((sensor) => {
      const { entity = '', isFan, name, number } = sensor;
      const namesakes = byName.get(name) ?? [];
      const position = namesakes.filter((other) => other.number === number).indexOf(sensor) + 1;
      const shared = {
        name: this.#isShared(`sensor ${name}`, namesakes.length > 1),
        fanName: isFan && this.#isShared(`fan ${name}`, namesakes.filter((other) => other.isFan).length > 1),
        number: position === 1 && (byNumber.get(number) ?? []).some((other) => other.isDiscrete && other.name !== name),
      };
      return {
        number: position === 1 ? number : `${number}@${entity}#${position}`,
        shared: shared.name || shared.number ? shared : undefined,
      };
    });
  }

  #isShared(key: string, isSharedNow: boolean): boolean {
    if (isSharedNow && this.#sharedNames.size < MAX_SHARED_NAMES) this.#sharedNames.add(key);
    return isSharedNow || this.#sharedNames.has(key);
  }
}

/** The other parts of a group. A part that comes and goes must not rename one that is always listed. */
const listRivals = (part: Part, group: readonly Part[] = []): readonly Part[] =>
  group.filter((other) => other !== part && (part.listedFor !== undefined || other.listedFor === undefined));

/** Adds the place on the chassis. If that is unknown, adds the BMC's own number, which is labelled as such. */
function uniqueNameOf(part: Part, namesakes: readonly Part[], isTaken: (name: string) => boolean): string {
  const { id, kind = 'supply', name, place, sensorNumber } = part;
  if (place !== undefined && namesakes.every((other) => other.place !== place)) {
    const noun = /^status$/i.test(name) ? (nounsByKind[kind] ?? name) : name;
    const withPlace = /^\d+$/.test(place) ? `${noun} ${place}` : `${noun} (${place})`;
    if (!isTaken(withPlace)) return withPlace;
  }
  return sensorNumber === undefined ? `${name} (id ${id})` : `${name} (sensor ${sensorNumber})`;
}

/** Appends `#2`, `#3` and so on to the id of parts that have the same id and key as an earlier one. */
function withUniqueIds<T extends Part>(parts: readonly T[], keyOf: (part: T) => string | undefined): T[] {
  const counts = new Map<string, number>();
  return parts.map((part) => {
    const key = `${keyOf(part)} ${part.id}`;
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return count === 1 ? part : { ...part, id: `${part.id}#${count}` };
  });
}
