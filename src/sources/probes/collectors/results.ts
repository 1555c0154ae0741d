import { type Clock, sleep, wallOffset } from '../../../engine/clock.ts';
import { type Memory, numbersIn } from '../../../engine/memory.ts';
import { counter, type Emit, emitKnown, gauge, info } from '../../../engine/metric.ts';
import type { Collector, TargetSettings } from '../../../engine/source.ts';
import type { ProbesConfig } from '../config.ts';
import {
  ANSWERED_PORT,
  answeredPortName,
  MAX_PROBES,
  type ProbeResult,
  type ProbesFacts,
  parseAnsweredPort,
  phases,
  totalSeconds,
} from '../facts.ts';
import type { InternetProbe } from '../internet-probe.ts';
import type { Probe, Send } from '../probe.ts';

export interface ProbeGroup {
  probes: readonly Probe[];
  readonly send: Send;
  /** Only in the target `internet`, which has no other probes. */
  readonly fromInstances?: readonly InternetProbe[];
}

/** A cycle has two shares of its timeout for the starts, one for each of the three requests of a probe, and one in reserve. */
export const shareOf = (timeoutMs: number): number => timeoutMs / 6;

const labels = ['probe'] as const;
const metrics = {
  info: info('rackwatch_probe_info', {
    help: 'Protocol of the probe, and whether it is configured or derived.',
    labels: [...labels, 'protocol', 'origin'],
  }),
  success: gauge('rackwatch_probe_success', {
    help: '1 if the probe has passed, at the first or the second attempt.',
    labels,
  }),
  failedStep: gauge('rackwatch_probe_failed_step', {
    help: '1 for the step at which the probe has failed.',
    labels: [...labels, 'step'],
  }),
  duration: gauge('rackwatch_probe_duration_seconds', { help: 'Duration of the attempt that has passed.', labels }),
  phase: gauge('rackwatch_probe_phase_duration_seconds', {
    help: 'Duration of each completed phase: resolve, connect, tls, processing, transfer.',
    labels: [...labels, 'phase'],
  }),
  status: gauge('rackwatch_probe_http_status_code', { help: 'Status of the HTTP response.', labels }),
  expiry: gauge('rackwatch_probe_chain_expiry_timestamp_seconds', {
    help: 'Earliest expiry in the certificate chain, in seconds since the epoch.',
    labels,
  }),
  requests: counter('rackwatch_probe_requests_total', { help: 'Attempts of the probe.', labels }),
  failedRequests: counter('rackwatch_probe_failed_requests_total', { help: 'Attempts that have failed.', labels }),
};

/** A failed probe is a result, not an error of the collector. */
export const results: Collector<ProbeGroup, ProbesFacts, ProbesConfig & TargetSettings> = {
  name: 'results',
  help: 'Result, phases and certificate of each probe.',
  scope: 'host',
  metrics: Object.values(metrics),
  entryKeys: { results: ['name'] },
  async collect({ client: { probes, send }, clock, config, emit, memory, reportItemError, wasShortOfCpu }) {
    // The scrape that starts a round keeps this process busy, which would count as latency. It waits for the first round.
    if (probes.some(({ last }) => last)) await sleep(Math.min(config.min_age / 10, shareOf(config.timeout)));
    resumeNew(probes, memory, clock);
    const startedAt = clock.monotonic();
    const spacingMs = Math.min(20, shareOf(config.timeout) / MAX_PROBES);
    const run = async (probe: Probe, index: number) => {
      if (index > 0) await sleep(spacingMs * index);
      const result = await probe.run(send, clock, wasShortOfCpu);
      emitResult(emit, result, probe.requests);
      return result;
    };
    const all = await Promise.all(
      probes.map((probe, index) =>
        run(probe, index).catch((error: unknown) => reportItemError(probe.plan.target.name, error)),
      ),
    );
    if (probes.length > 0) rememberFailing(probes, memory);
    const storedPorts = probes.length === 0 ? [...memory.get(ANSWERED_PORT).keys()] : [];
    const { derived, exclude_projects, exclude_targets } = config;
    return {
      results: all.flatMap((result) => result ?? []),
      answeredPorts: storedPorts.flatMap((name) => parseAnsweredPort(name) ?? []),
      roundSeconds: (clock.monotonic() - startedAt) / 1000,
      selection: { derived, exclude_projects, exclude_targets },
    };
  },
};

/** The last success of a failing probe decides which faults can have caused its failure. */
const FAILING_PROBE = 'failing_probe';

function rememberFailing(probes: readonly Probe[], memory: Memory): void {
  const failing = new Map<string, string>();
  for (const { last } of probes) if (last?.failure && last.passedAtMs) failing.set(last.name, String(last.passedAtMs));
  memory.set(FAILING_PROBE, failing);
}

function resumeNew(probes: readonly Probe[], memory: Memory, clock: Clock): void {
  const answered = memory.get(ANSWERED_PORT);
  const failing = memory.get(FAILING_PROBE);
  for (const probe of probes.filter(({ last }) => !last)) {
    const { target } = probe.plan;
    const [passedAtMs] = numbersIn(failing.get(target.name));
    probe.resume(answered.has(answeredPortName(target)), passedAtMs && passedAtMs - wallOffset(clock));
  }
}

/** Unlike `delay`, it keeps a command such as `doctor` alive while no connection is open. */
function emitResult(emit: Emit, result: ProbeResult, requests: Probe['requests']): void {
  const { certificate, failure, hasAnswered, name: probe, owner, protocol, seconds, status } = result;
  emit(metrics.info, { probe, protocol, origin: owner ? 'derived' : 'configured' }, 1);
  if (failure) emit(metrics.failedStep, { probe, step: failure.step }, 1);
  // The port may be closed on purpose.
  if (owner && !hasAnswered) return;
  emit(metrics.success, { probe }, failure ? 0 : 1);
  if (!failure) emit(metrics.duration, { probe }, totalSeconds(result));
  for (const phase of phases) emitKnown(emit, metrics.phase, { probe, phase }, seconds[phase]);
  emitKnown(emit, metrics.status, { probe }, status);
  emitKnown(emit, metrics.expiry, { probe }, certificate?.expiresAt);
  emit(metrics.requests, { probe }, requests.sent);
  emit(metrics.failedRequests, { probe }, requests.failed);
}
