import { readsFamily } from '../checks/framework/metric-names.ts';
import { memory } from '../insights/memory.ts';
import { usage } from '../insights/usage.ts';
import { alertMetrics } from './alert-metrics.ts';
import { usedMetrics } from './used-metrics.ts';

/** People write their own alerts with these, whether a shipped panel shows them or not. */
const usageFamilies = new Set([...usage.metrics, ...memory.metrics, alertMetrics.alert].map(({ name }) => name));

/** Whether a family is exported with `only_used_metrics`. */
export const isUsedFamily = (family: string): boolean => usageFamilies.has(family) || readsFamily(usedMetrics, family);
