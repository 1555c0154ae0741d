import { graph } from '../kit/panels.ts';
import { orNone } from '../kit/query.ts';
import { memberColumn, ofMembers } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { isSelectedAnswering } from './selectors.ts';
export const firmware = table({
  title: 'Firmware',
  description: 'Model of each server, and firmware version of its BMC.',
  queries: [`max by (member, manufacturer, product, firmware) (bmc_info{${ofMembers}})`],
  columns: [
    memberColumn,
    { field: 'manufacturer', title: 'Vendor', width: 200 },
    { field: 'product', title: 'Product', width: 200 },
    { field: 'firmware', title: 'Firmware' },
  ],
});

export const eventLogEntries = table({
  title: 'Event log entries',
  description:
    'Number of entries by severity and, with IPMI, by sensor type. A long log appears only after rackwatch has read all of it in the background, which takes hours on slow BMCs.',
  queries: [
    `max by (member, log, severity) (bmc_log_entries{${ofMembers}}) or max by (member, kind, severity) (bmc_sel_held_entries{${ofMembers}})`,
  ],
  columns: [
    memberColumn,
    { field: 'log', title: 'Log' },
    { field: 'kind', title: 'Kind', width: 200 },
    { field: 'severity', title: 'Severity' },
    { field: 'Value', title: 'Entries', unit: 'short' },
  ],
});

export const newEntriesByKind = graph({
  title: 'New entries by kind',
  description: 'New entries per hour. `ipmitool sel list` shows their text.',
  queries: orNone(
    `max by (member, kind) (increase(bmc_sel_events_total{${ofMembers}}[1h])) > 0`,
    isSelectedAnswering,
    'member',
    'kind',
  ),
  count: true,
});

export const freeSpaceInEventLog = graph({
  title: 'Free space in the event log',
  description: 'Free bytes. A full log drops new entries.',
  queries: { '{{member}}': `min by (member) (bmc_sel_free_bytes{${ofMembers}})` },
  unit: 'bytes',
});
