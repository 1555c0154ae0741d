import { codeOf, SourceError } from '../../engine/errors.ts';
import { objectsIn } from '../json.ts';
import { runWithTimeout } from '../with-timeout.ts';
import type { RedfishConnection } from './connection.ts';
import { NotReadYetError } from './paced-connection.ts';
import { linkOf, numberOf, pathOf, type Resource, textOf } from './resource.ts';

/** Reports a resource that could not be read. */
export type ReportError = (path: string, error: unknown) => void;

/** Whether an item of a collection contains the resource itself, not only a link to it. */
export const isExpanded = (item: Resource): boolean => Object.keys(item).some((key) => !key.startsWith('@odata'));

/** Adds the query that makes the BMC embed the resources of a collection in the response. */
export const expandPath = (path: string): string => `${path}?$expand=.($levels=1)`;

/** Path of the next page of a collection. A host in the link is ignored, so that the login only goes to this BMC. */
export const nextPageOf = (page: Resource): string | undefined =>
  textOf(page, 'Members@odata.nextLink', '@odata.nextLink')?.replace(/^(https?:)?\/\/[^/]*/i, '');

export const missingPageError = (path: string): SourceError =>
  new SourceError('protocol', `GET ${path}: the collection is incomplete, because this page is missing or too short`);

export const ROOT = '/redfish/v1/';
/** A collection with more resources is truncated, and an error is reported. */
const MAX_ITEMS = 512;
const MAX_PAGES = 32;
/** Maximum backoff in walks (passes over the resource tree). This is one or two hours with the default settings. */
const MAX_SKIPPED_WALKS = 128;

/**
 * Reads resources one by one, each with its own timeout, so that a failure only affects one resource. Connection errors
 * and the timeout of the whole walk affect all resources.
 */
export class RedfishReader {
  #usesExpand = false;
  #isExpansionRejected = false;
  /** Backoff of failed requests, by path. The entry for `ROOT` disables `$expand` for all collections. */
  readonly #backoff = new Backoff();
  /** Whether a collection has more items than the older Thermal or Power resource, by collection or subsystem path. */
  readonly #hasMoreByPath = new Map<string, boolean>();
  readonly #connection: Pick<RedfishConnection, 'get'>;
  readonly #requestTimeoutMs: number;

  constructor(connection: Pick<RedfishConnection, 'get'>, requestTimeoutMs: number) {
    this.#connection = connection;
    this.#requestTimeoutMs = requestTimeoutMs;
  }

  /** Whether `$expand` is currently in use. */
  get usesExpand(): boolean {
    return this.#usesExpand;
  }

  /** Called once per walk. Enables `$expand` if the BMC advertises it, unless it was rejected or recently failed. */
  updateExpansion(isAdvertised: boolean): void {
    // The previous walk succeeded with `$expand`.
    if (this.#usesExpand) this.#backoff.reset(ROOT);
    this.#backoff.startWalk();
    this.#usesExpand = isAdvertised && !this.#isExpansionRejected && !this.#backoff.skips(ROOT);
  }

  /** Returns a resource; undefined if it is missing or unreadable. */
  async read(path: string | undefined, signal: AbortSignal, reportError: ReportError): Promise<Resource | undefined> {
    if (path === undefined) return undefined;
    try {
      return await this.get(path, signal);
    } catch (error) {
      if (codeOf(error) === 'closed') throw error;
      reportError(path, error);
      return undefined;
    }
  }

  /** @throws SourceError as the connection does, and `timeout` if the resource takes too long */
  async get(
    path: string,
    signal: AbortSignal,
    options: { readonly required?: boolean } = {},
  ): Promise<Resource | undefined> {
    const resource = await runWithTimeout(signal, this.#requestTimeoutMs, (deadline) =>
      this.#connection.get(path, deadline, options),
    );
    // Some resources lack their own path.
    return resource && { '@odata.id': path, ...resource };
  }

  /** Returns the resources on all pages of a collection. Requests linked resources one by one. */
  async readCollection(path: string | undefined, signal: AbortSignal, reportError: ReportError): Promise<Resource[]> {
    const firstPage = path === undefined ? undefined : await this.#readFirstPage(path, signal, reportError);
    // A page that has failed is also missing. Its own error says more.
    const failedPaths = new Set<string>();
    const reportOnce: ReportError = (failedPath, error) => {
      if (!failedPaths.has(failedPath)) reportError(failedPath, error);
      failedPaths.add(failedPath);
    };
    const readPage = (next: string) => this.read(next, signal, reportOnce);
    const resources: Resource[] = [];
    for (const item of await this.#collectItems(firstPage, readPage, reportOnce)) {
      const resource = isExpanded(item) ? item : await this.read(pathOf(item), signal, reportError);
      if (resource) resources.push(resource);
    }
    return resources;
  }

  /**
   * Reads a collection with `$expand`, and never requests single resources. Returns its resources if there are more
   * than `knownCount`. Otherwise returns an empty list, and does not request the collection again. Errors are only
   * reported if the collection has exceeded `knownCount` before.
   */
  async readCollectionIfLonger(
    path: string | undefined,
    knownCount: number,
    signal: AbortSignal,
    reportError: ReportError,
  ): Promise<Resource[]> {
    if (path === undefined) return [];
    const hadMore = this.#hasMoreByPath.get(path);
    if (hadMore === false || (!hadMore && (!this.#usesExpand || this.#backoff.skips(path)))) return [];
    try {
      const firstPage = await this.get(expandPath(path), signal);
      const items = await this.#collectItems(firstPage, (next) => this.get(next, signal), reportError);
      const expanded = items.filter(isExpanded);
      this.#hasMoreByPath.set(path, expanded.length > knownCount);
      return expanded.length > knownCount ? expanded : [];
    } catch (error) {
      if (codeOf(error) === 'closed') throw error;
      if (hadMore) reportError(path, error);
      else if (isRejection(error)) this.#hasMoreByPath.set(path, false);
      else if (!(error instanceof NotReadYetError)) this.#backoff.increase(path);
      return [];
    }
  }

  /** Whether `collection` of the subsystem has more than `knownCount` resources. The result is cached. */
  async hasMoreItems(
    subsystemPath: string | undefined,
    collection: string,
    knownCount: number,
    signal: AbortSignal,
  ): Promise<boolean> {
    if (subsystemPath === undefined || this.#backoff.skips(subsystemPath)) return false;
    const hadMore = this.#hasMoreByPath.get(subsystemPath);
    if (hadMore !== undefined) return hadMore;
    try {
      const path = linkOf((await this.get(subsystemPath, signal)) ?? {}, collection);
      const items = path === undefined ? [] : objectsIn((await this.get(path, signal)) ?? {}, 'Members');
      this.#hasMoreByPath.set(subsystemPath, items.length > knownCount);
      return items.length > knownCount;
    } catch (error) {
      if (codeOf(error) === 'closed') throw error;
      this.#backoff.increase(subsystemPath);
      return false;
    }
  }

  /** Returns the items on all pages of a collection, given its first page. Items can be plain links. */
  async listItems(
    firstPage: Resource,
    path: string,
    signal: AbortSignal,
    reportError: ReportError,
  ): Promise<Resource[]> {
    const expandedPage = this.#usesExpand ? await this.#readFirstPage(path, signal, () => undefined) : undefined;
    return this.#collectItems(expandedPage ?? firstPage, (next) => this.get(next, signal), reportError);
  }

  async #collectItems(
    firstPage: Resource | undefined,
    readPage: (path: string) => Promise<Resource | undefined>,
    reportError: ReportError,
  ): Promise<Resource[]> {
    // By path, to remove duplicates.
    const items = new Map<unknown, Resource>();
    const keyOf = (item: Resource) => pathOf(item) ?? item;
    let page = firstPage;
    let lastLink: string | undefined;
    let next: string | undefined;
    for (let pageCount = 0; page && pageCount < MAX_PAGES && items.size < MAX_ITEMS; pageCount++) {
      const remaining = MAX_ITEMS - items.size;
      const pageItems = objectsIn(page, 'Members');
      for (const item of pageItems.slice(0, remaining)) items.set(keyOf(item), item);
      if (pageItems.length > remaining) break;
      next = nextPageOf(page);
      lastLink = next ?? lastLink;
      page = next === undefined ? undefined : await readPage(next);
    }
    const isShort = lacksItems(firstPage, items.size, next !== undefined && !page);
    // Only unread items count as truncation, because on some BMCs the last page links to itself.
    if (objectsIn(page ?? {}, 'Members').some((item) => !items.has(keyOf(item))))
      reportTooLong(firstPage, items.size, reportError);
    else if (lastLink !== undefined && isShort) reportError(lastLink, missingPageError(lastLink));
    return [...items.values()];
  }

  async #readFirstPage(path: string, signal: AbortSignal, reportError: ReportError): Promise<Resource | undefined> {
    if (!this.#usesExpand || path.includes('?')) return this.read(path, signal, reportError);
    let expandError: unknown;
    const expandedPage = await this.get(expandPath(path), signal).catch((error: unknown) => {
      expandError = error;
    });
    if (expandedPage) return expandedPage;
    const page = await this.read(path, signal, reportError);
    if (isRejection(expandError) || (expandError === undefined && page)) this.#isExpansionRejected = true;
    else if (expandError !== undefined && !(expandError instanceof NotReadYetError)) this.#backoff.increase(ROOT);
    else return page;
    this.#usesExpand = false;
    return page;
  }
}

function reportTooLong(firstPage: Resource | undefined, readCount: number, reportError: ReportError): void {
  const message = `the collection is too long: only its first ${readCount} resources are read`;
  reportError(pathOf(firstPage ?? {}) ?? '', new SourceError('too_large', message));
}

/** The count of the collection decides if it has one, because a BMC can link beyond its last page. */
function lacksItems(firstPage: Resource | undefined, readCount: number, isPageMissing: boolean): boolean {
  const count = numberOf(firstPage ?? {}, 'Members@odata.count');
  return count === undefined ? isPageMissing : readCount < count;
}

/** Some BMCs advertise `$expand` but return 400, 403 or too much data. A timeout is not a rejection: it can be temporary. */
const isRejection = (error: unknown): boolean =>
  ['protocol', 'too_large', 'forbidden', 'unsupported'].includes(codeOf(error));

/** Exponential backoff for failed requests, counted in walks: retries after one walk, then two, four and so on. */
class Backoff {
  readonly #delays = new Map<string, { readonly walks: number; remaining: number }>();

  startWalk(): void {
    for (const delay of this.#delays.values()) delay.remaining--;
  }

  skips(path: string): boolean {
    return (this.#delays.get(path)?.remaining ?? 0) > 0;
  }

  reset(path: string): void {
    this.#delays.delete(path);
  }

  increase(path: string): void {
    const walks = Math.min(2 * (this.#delays.get(path)?.walks ?? 0.5), MAX_SKIPPED_WALKS);
    this.#delays.set(path, { walks, remaining: walks });
  }
}
