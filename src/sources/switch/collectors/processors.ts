import { emitKnown } from '../../../engine/metric.ts';
import { toNumber, toText } from '../../../protocols/snmp/value.ts';
import type { SwitchCollector } from '../device.ts';
import { uniqueNames } from '../labels.ts';
import { cpuAndMemoryColumns } from '../mib.ts';
import { mibMetric } from '../native.ts';

const processorLabels = ['switch', 'cpmCPUTotalIndex'] as const;
const poolLabels = ['switch', 'ciscoMemoryPoolName'] as const;
const processorLoads = [
  mibMetric('gauge', 'cpmCPUTotal1minRev', processorLabels, 'CPU load over the last minute, in percent.'),
  mibMetric('gauge', 'cpmCPUTotal5minRev', processorLabels, 'CPU load over the last five minutes, in percent.'),
] as const;
const poolSizes = [
  mibMetric('gauge', 'ciscoMemoryPoolUsed', poolLabels, 'Used bytes of the memory pool.'),
  mibMetric('gauge', 'ciscoMemoryPoolFree', poolLabels, 'Free bytes of the memory pool.'),
] as const;

export const processors: SwitchCollector = {
  name: 'processors',
  help: 'CPU load and memory of the switch.',
  metrics: [...processorLoads, ...poolSizes],
  async collect({ client, emit, signal }) {
    const rows = await client.snmp.walk(cpuAndMemoryColumns, signal);
    const poolNames = uniqueNames(
      [...rows].flatMap(([index, { poolName }]) => (poolName ? [[index, toText(poolName)]] : [])),
    );
    for (const [index, row] of rows) {
      const numberOf = ({ name }: { readonly name: string }) => toNumber(row[name as keyof typeof row]);
      for (const metric of processorLoads)
        emitKnown(emit, metric, { switch: client.name, cpmCPUTotalIndex: index }, numberOf(metric));
      const ciscoMemoryPoolName = poolNames.get(index);
      if (ciscoMemoryPoolName === undefined) continue;
      for (const metric of poolSizes)
        emitKnown(emit, metric, { switch: client.name, ciscoMemoryPoolName }, numberOf(metric));
    }
    return undefined;
  },
};
