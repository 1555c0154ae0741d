import { type DataFrame, DataFrameView, type GrafanaTheme2 } from '@grafana/data';
import type { UPlotConfigBuilder } from '@grafana/ui';

interface Region {
  readonly color: string;
  readonly time: number;
  readonly timeEnd: number;
}

/** Draws dashed lines at start and end of an annotation, and a bar below the graph. */
export function drawRegions(builder: UPlotConfigBuilder, frames: readonly DataFrame[], theme: GrafanaTheme2): void {
  const regions = frames.flatMap((frame) => new DataFrameView<Region>(frame).toArray());
  builder.addHook('draw', (plot) => {
    const { ctx } = plot;
    const { height, left, top, width } = plot.bbox;
    const xOf = (time: number) => Math.min(left + width, Math.max(left, plot.valToPos(time, 'x', true)));
    ctx.save();
    ctx.setLineDash([4, 4]);
    for (const { color, time: from, timeEnd: to } of regions) {
      const cssColor = theme.visualization.getColorByName(color);
      ctx.strokeStyle = cssColor;
      ctx.fillStyle = cssColor;
      ctx.fillRect(xOf(from), top + height, Math.max(2, xOf(to) - xOf(from)), 3);
      for (const x of new Set([xOf(from), xOf(to)])) {
        ctx.beginPath();
        ctx.moveTo(x, top);
        ctx.lineTo(x, top + height);
        ctx.stroke();
      }
    }
    ctx.restore();
  });
}
