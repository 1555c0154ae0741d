import { colorManipulator, type DataFrame, DataFrameView, type GrafanaTheme2 } from '@grafana/data';
import type { UPlotConfigBuilder } from '@grafana/ui';

interface Region {
  readonly color: string;
  readonly time: number;
  readonly timeEnd: number;
}

/** Shades the period of each annotation, with dashed lines at its ends, like `timeseries/plugins/AnnotationsPlugin2.tsx`. */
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
      ctx.fillStyle = colorManipulator.alpha(cssColor, 0.1);
      ctx.fillRect(xOf(from), top, xOf(to) - xOf(from), height);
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
