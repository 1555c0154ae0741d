import * as devices from './instance/devices.ts';
import { fileSystems } from './instance/file-systems.ts';
import * as services from './instance/services.ts';
import * as state from './instance/state.ts';
import * as usage from './instance/usage.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { collapsed, line, row, top } from './kit/layout.ts';
import { job, variable } from './kit/shared.ts';

export const instance = defineDashboard({
  name: 'instance',
  description: 'State, placement, limits, RBD image and OVN ports of an instance.',
  variables: [
    variable('project', 'Project', '(lxd|incus)_instance_info', { multi: false }),
    variable('name', 'Instance', '(lxd|incus)_instance_info', { matchers: `${job}, project="$project"`, multi: false }),
  ],
  rows: [
    top(
      line(
        3,
        [state.state, 4],
        [state.expected, 4],
        [state.lastStart, 4],
        state.cpu,
        state.memory,
        state.rootDisk,
        state.processes,
      ),
      line(7, usage.cpu, usage.memory, fileSystems),
      line(7, usage.received, usage.sent, usage.read, usage.written),
    ),
    row('Placement', line(4, state.placement, state.properties)),
    collapsed('Devices', line(7, devices.operations, devices.traffic, devices.lost)),
    collapsed('Ports and routes', line(5, state.routes), line(5, state.ports)),
    collapsed('Disk in Ceph', line(7, usage.latencyInCeph, usage.operationsInCeph)),
    collapsed('Faults', line(6, usage.oomKills, usage.agent)),
    collapsed('Services', line(7, services.dnsResponses, services.dnsQueries, services.httpRequests)),
  ],
});
