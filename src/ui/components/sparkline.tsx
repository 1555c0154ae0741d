import type { Trace } from '../../usage/ring.ts';

/** The height of a drawing in its own units. Each step is one unit wide. */
export const HEIGHT = 99;

interface Shapes {
  readonly line: string;
  readonly area: string;
}

/** The outlines of a trace. They are interrupted at its gaps. */
export function shapesOf({ breaks, values }: Trace, top: number): Shapes {
  let [line, area, run, start] = ['', '', '', 0];
  const endRun = (end: number) => {
    if (run === '') return;
    // A single value gets a short line of its own.
    if (end === start) [run, start] = [`${start - 0.6}${run.slice(run.indexOf(' '))} ${run}`, start - 0.6];
    line += `M${run}`;
    area += `M${start} ${HEIGHT} ${run}V${HEIGHT}z`;
    run = '';
  };
  for (let x = 0; x < values.length; x++) {
    const value = values[x] as number;
    if (Number.isNaN(value) || breaks.includes(x)) endRun(x - 1);
    if (Number.isNaN(value)) continue;
    if (run === '') start = x;
    run += `${run === '' ? '' : ' '}${x} ${Math.round(HEIGHT * (1 - Math.max(0, Math.min(1, value / top))))}`;
  }
  endRun(values.length - 1);
  return { line, area };
}

const NARROW_STEPS = 30;

/** The means of pairs of values, for a narrow graph. A gap in either one remains. */
export function halved(trace: Trace | undefined): Trace | undefined {
  if (!trace || trace.values.length <= NARROW_STEPS) return trace;
  const values = new Float32Array(trace.values.length / 2);
  for (let i = 0; i < values.length; i++) values[i] = ((trace.values[2 * i] ?? 0) + (trace.values[2 * i + 1] ?? 0)) / 2;
  return { values, breaks: trace.breaks.map((index) => index >> 1) };
}

export function highestOf(traces: readonly (Trace | undefined)[]): number {
  let highest = 0;
  for (const trace of traces) for (const value of trace?.values ?? []) if (value > highest) highest = value;
  return highest;
}

/**
 * A graph without axes that starts at 0. The second trace is that of a partial sum.
 * @param minTop the scale reaches at least this value
 */
export function sparkline([trace, partial]: readonly (Trace | undefined)[], minTop = 0) {
  const top = Math.max(minTop, 1.15 * highestOf([trace, partial])) || 1;
  const whole = trace && shapesOf(trace, top);
  const steps = (trace ?? partial)?.values.length ?? 2;
  return (
    <svg class="spark" viewBox={`0 0 ${steps - 1} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
      {whole && <path class="area" d={whole.area} />}
      {whole && <path class="line" d={whole.line} />}
      {partial && <path class="line partial" d={shapesOf(partial, top).line} />}
    </svg>
  );
}
