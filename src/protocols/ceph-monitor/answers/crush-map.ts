import { isDeepStrictEqual } from 'node:util';
import { indexObjects, type JsonObject, numberIn, objectsIn, requireObject, textIn } from '../../json.ts';

export interface CrushRule {
  readonly name: string;
  /** Device class that the rule is limited to. */
  readonly deviceClass: string | undefined;
  /** Bucket type over which copies are distributed, such as `host`. Undefined if the steps do not determine it. */
  readonly failureDomain: string | undefined;
  /** Number of copies or chunks in each failure domain; absent if it is one. */
  readonly copiesPerDomain?: number;
  /** Buckets in the `take` steps of the rule, such as `default`. Copies are only stored below them. */
  readonly roots: readonly string[];
}

/** `osd crush dump`: the location of each device, and how rules distribute copies. */
export function decodeCrushMap(answer: unknown) {
  const map = requireObject(answer, 'osd crush dump');
  const buckets = objectsIn(map, 'buckets');
  const locations = locateDevices(buckets);
  const bucketTypes = new Map(buckets.map((bucket) => [textIn(bucket, 'name') ?? '', textIn(bucket, 'type_name')]));
  return {
    /** By OSD number. */
    devices: indexObjects(objectsIn(map, 'devices'), 'id', (device) => ({
      deviceClass: textIn(device, 'class'),
      location: locations.get(numberIn(device, 'id') ?? 0) ?? new Map<string, string>(),
    })),
    rules: new Map(
      objectsIn(map, 'rules').flatMap((rule) => {
        const [id, name] = [numberIn(rule, 'rule_id'), textIn(rule, 'rule_name')];
        return id === undefined || name === undefined
          ? []
          : [[id, { name, ...readSteps(objectsIn(rule, 'steps'), bucketTypes) }] as const];
      }),
    ),
  };
}

/**
 * Maps each device to its enclosing buckets by type, such as `{ host: 'node1', rack: 'r1', root: 'default' }`. Ignores
 * shadow buckets such as `default~hdd`, which contain the devices of one class.
 */
function locateDevices(allBuckets: readonly JsonObject[]): ReadonlyMap<number, ReadonlyMap<string, string>> {
  const buckets = allBuckets.filter((bucket) => !textIn(bucket, 'name')?.includes('~'));
  const parents = new Map<number, JsonObject>();
  for (const bucket of buckets) {
    for (const item of objectsIn(bucket, 'items')) parents.set(numberIn(item, 'id') ?? 0, bucket);
  }
  const locations = new Map<number, ReadonlyMap<string, string>>();
  for (const id of parents.keys()) {
    if (id < 0) continue;
    const location = new Map<string, string>();
    // The depth limit ends the loop if the received map has a cycle.
    let bucket = parents.get(id);
    for (let depth = 0; bucket && depth < 32; depth++) {
      location.set(textIn(bucket, 'type_name') ?? '', textIn(bucket, 'name') ?? '');
      bucket = parents.get(numberIn(bucket, 'id') ?? 0);
    }
    locations.set(id, location);
  }
  return locations;
}

/**
 * The failure domain of a rule is the bucket type of its last step that chooses several items. It is `host` for both
 * `take default~hdd, chooseleaf 0 host, emit` and `take default, choose 3 rack, chooseleaf 2 host, emit`.
 *
 * If that step chooses OSDs within several buckets, as in `choose 3 host, choose 2 osd` for erasure coding, the failure
 * domain is the type of these buckets, and each bucket holds several chunks. The same applies if several `take` steps
 * each choose OSDs, as for the sites of a stretch cluster.
 */
function readSteps(
  steps: readonly JsonObject[],
  types: ReadonlyMap<string, string | undefined>,
): Omit<CrushRule, 'name'> {
  const takes = steps.flatMap((step, start) => {
    if (step['op'] !== 'take') return [];
    const [root = '', deviceClass] = textIn(step, 'item_name')?.split('~') ?? [];
    return { start, root, deviceClass };
  });
  const roots = [...new Set(takes.flatMap(({ root }) => root || []))];
  const [first, ...others] = takes.map(({ start, root, deviceClass }, i) => ({
    deviceClass,
    ...readChoices(steps.slice(start, takes[i + 1]?.start), roots.length > 1 ? types.get(root) : undefined),
  }));
  const areEqual = others.every((placement) => isDeepStrictEqual(placement, first));
  return { ...(first && areEqual ? first : { deviceClass: undefined, failureDomain: undefined }), roots };
}

/** @param siteType type of the bucket in the `take` step; undefined unless the rule takes several buckets */
function readChoices(
  steps: readonly JsonObject[],
  siteType: string | undefined,
): Pick<CrushRule, 'failureDomain' | 'copiesPerDomain'> {
  const choices = steps.filter((step) => /^choose/.test(textIn(step, 'op') ?? ''));
  const [domainStep = choices[0], parentStep] = choices.filter((step) => numberIn(step, 'num') !== 1).reverse();
  if (!domainStep) return { failureDomain: undefined };
  const copiesPerDomain = numberIn(domainStep, 'num') ?? 0;
  const parentType = parentStep ? textIn(parentStep, 'type') : siteType;
  return parentType !== undefined && copiesPerDomain > 1 && domainStep['type'] === 'osd'
    ? { failureDomain: parentType, copiesPerDomain }
    : { failureDomain: textIn(domainStep, 'type') };
}
