import { codeOf } from '../../../engine/errors.ts';
import { objectIn, objectsIn } from '../../../protocols/json.ts';
import { isExpanded, type RedfishReader } from '../../../protocols/redfish/reader.ts';
import { idOf, pathKeyOf, pathOf, type Resource } from '../../../protocols/redfish/resource.ts';
import type { ChassisTree, RedfishTree } from '../../../protocols/redfish/walk.ts';
import type { Component, ComponentKind, ReportItemError } from './hardware.ts';
import {
  type ComponentRequest,
  linkedDriveIds,
  redundancyComponents,
  requestsOfResource,
  requestsOfTree,
  storageToComponents,
  toComponents,
  toSummaries,
  withoutHealthySummaries,
  withParts,
} from './redfish-components.ts';
import { metricsLinkOf } from './redfish-drives.ts';
import { mergeDuplicates, withoutExplainedRollups } from './redfish-duplicates.ts';
import { findBatteries, findNestedFaults } from './redfish-nested.ts';

/** Components are cached for this time, because each memory module, processor, drive and volume needs a request. */
const MAX_AGE_MS = 300_000;
/** Drives are read sooner if this many cycles are shorter, but not more often than the minimum allows. */
const DRIVE_CYCLES = 10;
const MIN_DRIVE_AGE_MS = 30_000;
/** Maximum age of firmware versions. There are many, and they only change with an update. */
const MAX_FIRMWARE_AGE_MS = 3_600_000;
/** Unreadable and unhealthy components are read again sooner. */
const RETRY_MS = 60_000;
/** How long an expired component is still used while it cannot be refreshed. */
const MAX_OVERDUE_MS = 1_800_000;
/** A BMC may only list some components when the server has finished its self-test. */
const BOOT_MS = 300_000;

interface Result {
  readonly readAt: number;
  readonly components: readonly Component[];
  /** Requests for the resources that this one links to. */
  readonly requests: readonly ComponentRequest[];
  readonly error?: unknown;
}

/**
 * Each cycle reads as many components as its deadline allows, starting with those that were never read. Results are
 * cached, by default for five minutes, so the next cycle continues with the remaining components.
 */
export class ComponentWalk {
  #results = new Map<string, Result>();
  /** Root requests of the last tree that had no unreadable resources. */
  #lastRootRequests: readonly ComponentRequest[] = [];
  #isOff = false;
  #bootsUntil = Number.NEGATIVE_INFINITY;
  /** The number of installed components at the last complete read of the running server. */
  #installedCount = 0;
  readonly #maxAgesMs: Partial<Record<ComponentRequest['kind'], number>>;

  /** @param minAgeMs the shortest time between two cycles */
  constructor(minAgeMs = MAX_AGE_MS) {
    const drive = Math.min(MAX_AGE_MS, Math.max(MIN_DRIVE_AGE_MS, DRIVE_CYCLES * minAgeMs));
    this.#maxAgesMs = { drive, firmware: MAX_FIRMWARE_AGE_MS, update: MAX_FIRMWARE_AGE_MS };
  }

  /** Many BMCs list components as absent while their server is off, so those results end when it has power again. */
  notePower(isOn: boolean | undefined, now: number): void {
    if (isOn && this.#isOff) {
      this.#results.clear();
      this.#bootsUntil = now + BOOT_MS;
    }
    if (isOn !== undefined) this.#isOff = !isOn;
  }

  /** @param time the clock, the deadline after which no request is started, and a callback for a component left unread */
  async read(
    tree: RedfishTree,
    reader: RedfishReader,
    signal: AbortSignal,
    reportItemError: ReportItemError,
    time: { readonly now: () => number; readonly deadline: number; onSkip(): void },
  ): Promise<Component[]> {
    const results = new Map<string, Result>();
    let queue = [...this.#rootRequests(tree)];
    let isComplete = true;
    const timedOutKinds = new Set<ComponentRequest['kind']>();
    while (queue.length > 0) {
      const pending = withoutCompleted(queue, results);
      queue = [];
      for (const request of pending.toSorted((a, b) => this.#readAt(a) - this.#readAt(b))) {
        const mayRequest = !timedOutKinds.has(request.kind) && time.now() < time.deadline;
        const read = () => requestComponent(request, reader, signal, time.now());
        const result = await this.#readOrReuse(request, mayRequest, read, time.now());
        if (!result) {
          isComplete = false;
          continue;
        }
        results.set(pathKeyOf(request.path), result);
        queue.push(...result.requests);
        if (result.error === undefined) continue;
        reportItemError(request.path, result.error);
        // Other components of this kind may time out as well, so they are left to the next cycle.
        const isNew = result !== this.#results.get(pathKeyOf(request.path));
        if (isNew && codeOf(result.error) === 'timeout') timedOutKinds.add(request.kind);
      }
    }
    this.#results = results;
    const components = combineResults(results);
    isComplete &&= !this.#discardIfBooting(components, time.now());
    if (!isComplete) time.onSkip();
    return [...treeToComponents(tree), ...components];
  }

  /** Returns whether the server has just got power, and lacks components that it had before. They are read again. */
  #discardIfBooting(components: readonly Component[], now: number): boolean {
    const count = components.filter(({ health }) => health !== 'absent').length;
    const isBooting = now < this.#bootsUntil && count < this.#installedCount;
    if (isBooting) this.#results.clear();
    else if (!this.#isOff) this.#installedCount = count;
    return isBooting;
  }

  /** Requests for the components of the tree, including those of a system that is currently unreadable. */
  #rootRequests(tree: RedfishTree): readonly ComponentRequest[] {
    const requests = requestsOfTree(tree);
    if (tree.unreadable.length > 0) return [...requests, ...this.#lastRootRequests];
    this.#lastRootRequests = requests;
    return requests;
  }

  /** Returns the cached result if it is recent, otherwise reads the component if time allows. */
  async #readOrReuse(
    request: ComponentRequest,
    mayRequest: boolean,
    read: () => Promise<Result>,
    now: number,
  ): Promise<Result | undefined> {
    const cached = this.#results.get(pathKeyOf(request.path));
    const age = now - this.#readAt(request);
    const maxAge = this.#maxAgesMs[request.kind] ?? MAX_AGE_MS;
    const isDue = age >= (cached && isReadAndHealthy(cached) ? maxAge : Math.min(maxAge, RETRY_MS));
    if (isDue && mayRequest) return read();
    return age < maxAge + MAX_OVERDUE_MS ? cached : undefined;
  }

  #readAt({ path }: ComponentRequest): number {
    return this.#results.get(pathKeyOf(path))?.readAt ?? Number.NEGATIVE_INFINITY;
  }
}

function combineResults(results: ReadonlyMap<string, Result>): readonly Component[] {
  // Sorted by path, so that duplicate ids always get the same suffix.
  const components = [...results]
    .sort(([a], [b]) => (sortKeyOf(a) < sortKeyOf(b) ? -1 : 1))
    .flatMap(([path, result]) => {
      const isSimpleStorage = /\/simplestorage(\/|$)/.test(path);
      return result.components.map((component) => ({ ...component, path, isSimpleStorage }));
    });
  return withoutExplainedRollups(mergeDuplicates(withoutHealthySummaries(components)));
}

async function requestComponent(
  request: ComponentRequest,
  reader: RedfishReader,
  signal: AbortSignal,
  readAt: number,
): Promise<Result> {
  try {
    const resource = await reader.get(request.path, signal);
    if (!resource) return { readAt, components: [], requests: [] };
    if (request.isCollection) return { readAt, ...(await readCollection(request, resource, reader, signal)) };
    const { kind } = request;
    const metricsLink = kind === 'drive' ? metricsLinkOf(resource) : undefined;
    // The drive has its own health, so unreadable metrics must not hide it.
    const Metrics = metricsLink && (await reader.get(metricsLink, signal).catch(() => undefined));
    return {
      readAt,
      components: resourceToComponents(kind, Metrics ? { ...resource, Metrics } : resource),
      requests: requestsOfResource(kind, resource),
    };
  } catch (error) {
    return { readAt, components: [], requests: [], error };
  }
}

/** Converts the resources that the collection includes, and returns requests for those that it only links to. */
async function readCollection(
  { kind, path }: ComponentRequest,
  firstPage: Resource,
  reader: RedfishReader,
  signal: AbortSignal,
): Promise<Omit<Result, 'readAt'>> {
  const components: Component[] = [];
  const requests: ComponentRequest[] = [];
  let error: unknown;
  const reportError = (_: string, reason: unknown) => {
    error = reason;
  };
  for (const resource of await reader.listItems(firstPage, path, signal, reportError)) {
    const resourcePath = pathOf(resource);
    if (isExpanded(resource) && !(kind === 'drive' && metricsLinkOf(resource))) {
      components.push(...resourceToComponents(kind, resource));
      requests.push(...requestsOfResource(kind, resource));
    } else if (resourcePath !== undefined) requests.push({ kind, path: resourcePath });
  }
  return { components, requests, error };
}

/** Converts the resources of a `RedfishTree`: systems, chassis, managers and redundancy groups. */
const treeToComponents = ({ chassis, managers, systems }: RedfishTree): Component[] => [
  ...systems.flatMap((system) => [
    ...toComponentsWithNestedFaults('system', system, systems.length > 1),
    ...findBatteries(system),
  ]),
  ...chassis.flatMap((chassisTree) => [
    ...toComponentsWithNestedFaults('chassis', chassisTree.chassis, chassis.length > 1),
    ...findBatteries(chassisTree.chassis),
    ...findNestedFaults('chassis', combineResources(chassisTree), chassis.length > 1),
  ]),
  ...managers.flatMap((manager) => toComponentsWithNestedFaults('manager', manager, managers.length > 1)),
  ...chassis.flatMap(redundancyComponents),
];

/** Combines the thermal and power resources of a chassis in one resource with the path of the chassis. */
const combineResources = ({ chassis, power, subsystems, thermal }: ChassisTree): Resource => ({
  '@odata.id': chassis['@odata.id'],
  Status: chassis['Status'],
  Thermal: thermal,
  Power: power,
  Subsystem: subsystems,
});

/** Returns the component, and its unhealthy subcomponents that have no resource of their own. */
const toComponentsWithNestedFaults = (kind: ComponentKind, resource: Resource, hasSiblings = true): Component[] => [
  ...toComponents(kind, resource),
  ...findNestedFaults(kind, resource, hasSiblings),
];

const isReadAndHealthy = ({ components, error }: Result): boolean =>
  error === undefined && components.every(({ health = 'ok' }) => health === 'ok' || health === 'absent');

/** Removes completed requests. Also removes duplicates, because two collections can link to the same resource. */
function withoutCompleted(
  requests: readonly ComponentRequest[],
  results: ReadonlyMap<string, Result>,
): ComponentRequest[] {
  const byPath = new Map(requests.map((request) => [pathKeyOf(request.path), request]));
  return [...byPath].flatMap(([key, request]) => (results.has(key) ? [] : [request]));
}

/** Sorts the drives of SimpleStorage after those of the newer Storage. */
const sortKeyOf = (key: string): string => key.replace('/simplestorage/', '/~/');

function resourceToComponents(kind: ComponentRequest['kind'], resource: Resource): Component[] {
  const id = idOf(pathOf(resource) ?? '');
  if (kind === 'update') return [];
  if (kind === 'smart_storage')
    return withParts(toSummaries(resource, `${id}.SmartStorage`), [id]).map((summary) => ({
      ...summary,
      listedFor: 'rollup',
    }));
  if (kind === 'volume' || kind === 'controller') {
    const drives = linkedDriveIds(objectIn(resource, 'Links'));
    const storageId = idOf((pathOf(resource) ?? '').replace(/(\/[^/]+){2}\/?$/, ''));
    return withParts(toComponentsWithNestedFaults(kind, resource), drives.length > 0 ? drives : [storageId]);
  }
  if (kind !== 'storage') return toComponentsWithNestedFaults(kind, resource);
  const controllers = objectsIn(resource, 'StorageControllers');
  const controllerFaults = controllers.flatMap((controller) => findNestedFaults('controller', controller));
  return [...storageToComponents(resource), ...controllerFaults, ...findBatteries(resource)];
}
