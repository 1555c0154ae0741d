import { gridUntil } from '../../archive/means.ts';
import { describeSpace, type Outlook, seriesOfSpace } from '../../report/spaces.ts';
import { formatDate } from '../../report/words.ts';
import { ranges } from '../../usage/ring.ts';
import { usePage } from '../context.ts';
import { timeAxis, valueAxis } from './axes.tsx';
import { HEIGHT, shapesOf } from './sparkline.tsx';

/** The recent use of a pool or a volume, continued until it is full. */
export function ForecastChart({ of: outlook }: { readonly of: Outlook }) {
  const { atMs, records } = usePage();
  const { forecast, kind, name, sizeBytes, usedBytes } = outlook;
  const trace = records.trace(...seriesOfSpace(outlook), 'month', atMs);
  if (!forecast || !sizeBytes || !trace) return null;
  const { fromMs, stepMs, steps } = gridUntil(ranges.month, atMs);
  const width = Math.max(steps, Math.round((forecast.fullAtMs - fromMs) / stepMs));
  const { area, line } = shapesOf(trace, sizeBytes);
  const label = `${kind === 'filesystem' ? describeSpace(outlook) : name} will be full around ${formatDate(forecast.fullAtMs)}`;
  return (
    <svg class="chart forecast" role="img" aria-label={label}>
      {valueAxis('ratio', 1)}
      {timeAxis(fromMs, width * stepMs)}
      <text class="strong" x="100%" y="-8" text-anchor="end">
        {label}
      </text>
      <svg viewBox={`0 0 ${width} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
        <path class="area" d={area} />
        <path class="line" d={line} />
        <path
          class="line partial"
          d={`M${steps - 1} ${Math.round(HEIGHT * Math.max(0, 1 - usedBytes / sizeBytes))} ${width} 0`}
        />
      </svg>
    </svg>
  );
}
