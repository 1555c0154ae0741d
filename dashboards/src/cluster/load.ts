import { bars } from '../kit/panels.ts';
import { ofMembers } from '../kit/shared.ts';
import { recentBits, recentCores } from '../kit/usage.ts';

export const topCpu = bars({
  title: 'Top instances by CPU',
  description: 'CPU usage in cores, for the ten busiest instances.',
  queries: { '{{project}}/{{name}}': `topk(10, ${recentCores(ofMembers)})` },
  decimals: 2,
});

export const topTraffic = bars({
  title: 'Top instances by traffic',
  description: 'Traffic in both directions, for the ten busiest instances.',
  queries: { '{{project}}/{{name}}': `topk(10, ${recentBits(ofMembers)})` },
  unit: 'bps',
});
