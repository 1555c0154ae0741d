import { MINUTE_MS } from '../../../engine/units.ts';
import type { LxdCluster } from '../../../protocols/lxd/cluster.ts';
import type { LxdConfig } from '../config.ts';
import type { MemberFacts } from '../facts.ts';

interface EndpointTest {
  readonly startedAtMs: number;
  silent: readonly string[] | undefined;
}

const lastTests = new WeakMap<LxdCluster, EndpointTest>();

const hostsOf = (urls: readonly string[]): ReadonlySet<string> =>
  new Set(urls.filter((url) => url.startsWith('https://') && URL.canParse(url)).map((url) => new URL(url).hostname));

/**
 * Returns the configured endpoints that did not answer their last test. Requests go to any server that works, so they
 * do not show this. The test runs outside of the cycle, because an abandoned address only answers with a timeout.
 * @returns undefined unless an endpoint may be the old address of a member
 */
export function listSilentEndpoints(
  cluster: LxdCluster,
  { endpoints, timeout }: LxdConfig,
  members: readonly MemberFacts[],
  monotonicMs: number,
): readonly string[] | undefined {
  const configured = hostsOf(endpoints);
  const actual = hostsOf(members.map(({ url }) => url));
  const hasUnknownEndpoint = [...configured].some((host) => !actual.has(host));
  if (!hasUnknownEndpoint || [...actual].every((host) => configured.has(host))) return undefined;
  const last = lastTests.get(cluster);
  if (last && monotonicMs - last.startedAtMs < Math.max(MINUTE_MS, timeout)) return last.silent;
  const test: EndpointTest = { startedAtMs: monotonicMs, silent: last?.silent };
  lastTests.set(cluster, test);
  void cluster.probeEndpoints(AbortSignal.timeout(timeout)).then((failures) => {
    test.silent = failures.filter(({ code }) => code === 'connect' || code === 'timeout').map(({ address }) => address);
  });
  return test.silent;
}
