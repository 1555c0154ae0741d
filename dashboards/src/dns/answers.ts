import { upOrDown, warningAbove0, yesIsGood } from '../kit/colors.ts';
import { graph, timeline } from '../kit/panels.ts';
import { projectColumn } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { perQuestion, selected } from './selectors.ts';

export const servers = timeline({
  title: 'Servers',
  description:
    'Which servers answered at their own address and at the anycast address, and which control channels of unbound and NSD answered.',
  queries: {
    '{{name}} {{role}}': `max by (name, role) (dns_up{${selected}})`,
    '{{name}} control of unbound': `max by (name) (unbound_up{${selected}})`,
    '{{name}} control of NSD': `max by (name) (nsd_up{${selected}})`,
  },
  mappings: upOrDown,
});

export const responseTime = graph({
  title: 'Response time',
  description: 'Slowest response of each server. Resolvers take longer if they have to query other servers.',
  queries: { '{{name}} {{role}}': `max by (name, role) (dns_response_seconds{${selected}})` },
  lines: true,
  unit: 's',
});

export const zonesAndNames = table({
  title: 'Zones and names',
  description: 'Response of each server for each zone and name. Wrong responses come first.',
  queries: [
    perQuestion('dns_answer_correct', 'zone', 'domain'),
    perQuestion('dns_zone_serial', 'zone'),
    perQuestion('dns_zone_serial_lag', 'zone'),
    perQuestion('dns_response_code', 'zone', 'domain'),
  ],
  columns: [
    { field: 'Value #A', title: 'Correct', mappings: yesIsGood },
    { field: 'question', title: 'Zone or name', width: 260 },
    projectColumn,
    // Without a link, because an anycast address is no instance.
    { field: 'name', title: 'Server', width: 220 },
    { field: 'role', title: 'Role', width: 110 },
    { field: 'Value #B', title: 'Serial', unit: 'none', width: 110 },
    { field: 'Value #C', title: 'Serial lag', unit: 'none', thresholds: warningAbove0 },
    { field: 'Value #D', title: 'RCODE', unit: 'none' },
  ],
  sortBy: { title: 'Correct' },
});

export const serversBehindAnycastAddress = timeline({
  title: 'Servers behind the anycast address',
  description:
    'NSID of the server that answered. It is normal that servers alternate, but an unknown server is a fault.',
  queries: {
    '{{nsid}}': `max by (nsid) (dns_server_info{${selected}, role="anycast"})`,
    '{{name}}: known server': `min by (name) (dns_anycast_server_known{${selected}})`,
  },
  mappings: yesIsGood,
  needs: 'an anycast address in the source dns',
});
