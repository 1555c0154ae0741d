import { expect, test } from 'vitest';
import { createProcessRegistry, createStatusRegistry } from '../../src/telemetry/process-metrics.ts';

test('has CPU, memory, file descriptors, heap and garbage collection, but no expensive metrics', async () => {
  const text = await createProcessRegistry().metrics();
  expect([...text.matchAll(/^# TYPE (\S+)/gm)].map(([, name]) => name)).toEqual([
    'process_cpu_user_seconds_total',
    'process_cpu_system_seconds_total',
    'process_cpu_seconds_total',
    'process_start_time_seconds',
    'process_resident_memory_bytes',
    'process_virtual_memory_bytes',
    'process_heap_bytes',
    'process_open_fds',
    'process_max_fds',
    'nodejs_heap_size_total_bytes',
    'nodejs_heap_size_used_bytes',
    'nodejs_external_memory_bytes',
    'nodejs_version_info',
    'nodejs_gc_duration_seconds',
  ]);
  for (const name of ['process_resident_memory_bytes', 'process_open_fds', 'nodejs_heap_size_used_bytes'])
    expect(Number(new RegExp(`^${name} (\\S+)$`, 'm').exec(text)?.[1]), name).toBeGreaterThan(0);
});

test('each scrape has the current result of reloads and the total of errors', async () => {
  const reload = { successful: true, lastSuccessAt: 1500 };
  const errors = { uncaughtErrors: 2, droppedLines: 0 };
  const registry = createStatusRegistry({ isDemo: true, reload, readErrors: () => errors });
  await registry.metrics();
  reload.successful = false;
  errors.uncaughtErrors++;
  const lines = (await registry.metrics()).split('\n').filter((line) => /^(rackwatch|# TYPE)/.test(line));
  expect(lines).toEqual([
    '# TYPE rackwatch_build_info gauge',
    expect.stringMatching(/^rackwatch_build_info\{version=".+",revision=".+",node_version="v.+",demo="true"\} 1$/),
    '# TYPE rackwatch_config_last_reload_successful gauge',
    'rackwatch_config_last_reload_successful 0',
    '# TYPE rackwatch_config_last_reload_success_timestamp_seconds gauge',
    'rackwatch_config_last_reload_success_timestamp_seconds 1.5',
    '# TYPE rackwatch_uncaught_errors_total counter',
    'rackwatch_uncaught_errors_total 3',
    '# TYPE rackwatch_log_lines_dropped_total counter',
    'rackwatch_log_lines_dropped_total 0',
  ]);
});
