import type { MonotonicMs } from '../../engine/clock.ts';
import {
  type LoadedCertificate,
  readCertificateFiles,
  readCertificates,
} from '../../protocols/control/haproxy-certificates.ts';
import type { HaproxyStatus } from '../../protocols/control/haproxy-status.ts';
import type { HaproxyFacts } from './facts.ts';

/** How long an earlier answer replaces a missing one. */
const MAX_AGE_MS = 60_000;

interface Dated<T> {
  readonly value: T;
  readonly atMs: MonotonicMs;
}

/**
 * The certificates of one load balancer. HAProxy refuses to show them while another client reads or changes one, which
 * must not end a finding.
 */
export class KnownCertificates {
  #files: Dated<readonly string[]> | undefined;
  readonly #byFile = new Map<string, Dated<LoadedCertificate | 'unused'>>();

  /** @param text the responses to `show ssl cert` */
  update(
    text: string,
    { info }: HaproxyStatus,
    atMs: MonotonicMs,
  ): Pick<HaproxyFacts, 'certificates' | 'unreadCertificates'> {
    const isBuiltWithoutTls = text.startsWith('Unknown command') && !info.has('MaxSslConns');
    const listed = isBuiltWithoutTls ? [] : readCertificateFiles(text);
    if (listed) this.#files = { value: listed, atMs };
    for (const [file, value] of readCertificates(text)) this.#byFile.set(file, { value, atMs });
    const isStale = (answer: Dated<unknown>) => atMs - answer.atMs > MAX_AGE_MS;
    for (const [file, answer] of this.#byFile) if (isStale(answer)) this.#byFile.delete(file);
    if (!this.#files || isStale(this.#files)) return { certificates: [], unreadCertificates: 'all' };
    const files = this.#files.value;
    return {
      certificates: files.map((file) => this.#byFile.get(file)?.value).filter((value) => typeof value === 'object'),
      unreadCertificates: files.filter((file) => !this.#byFile.has(file)),
    };
  }
}
