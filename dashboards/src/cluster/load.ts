import { cpuUsed, traffic } from '../instances/selectors.ts';
import { bars } from '../kit/panels.ts';
import { ofMembers } from '../kit/shared.ts';

export const topCpu = bars({
  title: 'Top instances by CPU',
  description: 'CPU usage in cores, for the ten busiest instances.',
  queries: { '{{project}}/{{name}}': `topk(10, ${cpuUsed(ofMembers, '5m')})` },
  decimals: 2,
});

export const topTraffic = bars({
  title: 'Top instances by traffic',
  description: 'Traffic in both directions, for the ten busiest instances.',
  queries: { '{{project}}/{{name}}': `topk(10, ${traffic(ofMembers, '5m')})` },
  unit: 'bps',
});
