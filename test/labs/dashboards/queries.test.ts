import { test } from 'vitest';
import { expectCasesToPass } from '../../alerts/with-promtool.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { changingLoad } from './changing-load.ts';
import { endedClusters } from './ended-clusters.ts';
import { failedSupplies } from './failed-supplies.ts';
import { foreignAlerts, worstFault } from './faults.ts';
import { guideExamples } from './guide-examples.ts';
import { instanceDisks } from './instance-disks.ts';
import { configuredLimits, machines } from './machines.ts';
import { bmcSensors, hostSensors } from './sensors.ts';
import { deadMember, hostCpu, hostMemory, witnessedLink } from './servers.ts';
import { silentBmc } from './silent-bmc.ts';
import { steadyLoad } from './steady-load.ts';

describeLab('promtool', () => {
  test.each([
    ['dashboards list removed clusters for an hour, and dark ones while they are scraped', endedClusters],
    ['dashboards count unplugged power supplies as failed', failedSupplies],
    ['dashboards do not show a silent BMC as healthy', silentBmc],
    ['dashboards name the worst fault', worstFault],
    ['dashboards ignore the alerts of other rules', foreignAlerts],
    ['dashboards show the CPU usage of hosts, or mark the sum of their instances', hostCpu],
    ['dashboards show the used memory of hosts, or mark the sum of their instances', hostMemory],
    ['dashboards show the sensors of servers with and without a BMC', hostSensors],
    ['dashboards count links whose state comes from a switch or node_exporter', witnessedLink],
    ['dashboards show the power and the fans that a BMC reports, and its non-critical sensors', bmcSensors],
    ['dashboards show the instances of a dead member as down', deadMember],
    ['dashboards show the root disk, and no images or shared pools', instanceDisks],
    ['dashboards and rules only show the values of a virtual machine that its agent reports', machines],
    ['the examples of the metrics guide answer their questions', guideExamples],
    ['dashboards show a steady load as a flat line', steadyLoad],
    ['dashboards show the height of a burst, follow a move, and end the line of a stopped instance', changingLoad],
    ['dashboards only show configured limits', configuredLimits],
  ])('%s', (_, write) => expectCasesToPass(write()));
});
