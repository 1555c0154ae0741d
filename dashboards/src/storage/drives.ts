import { steps, texts } from '../kit/colors.ts';
import { job, memberColumn } from '../kit/shared.ts';
import { table } from '../kit/table.ts';

export const physicalDrives = table({
  title: 'Physical drives',
  needs: 'a source that reports drives',
  description: 'The drives of all servers. The health is empty if neither SMART nor a BMC reports it.',
  queries: [
    `max by (member, drive, bay, serial, daemons) (rackwatch_drive_info{${job}})`,
    `min by (member, drive) (rackwatch_drive_healthy{${job}})`,
    `max by (member, drive) (rackwatch_drive_wear_ratio{${job}})`,
    `sum by (member, drive) (max by (member, drive, kind) (rackwatch_drive_errors{${job}}))`,
    `max by (member, drive) (rackwatch_drive_temperature_celsius{${job}})`,
    `max by (member, drive) (rackwatch_drive_size_bytes{${job}})`,
    `time() - max by (member, drive) (rackwatch_drive_smart_timestamp_seconds{${job}})`,
  ],
  columns: [
    memberColumn,
    { field: 'bay', title: 'Bay' },
    { field: 'serial', title: 'Serial', width: 180 },
    { field: 'daemons', title: 'Used by' },
    {
      field: 'Value #B',
      title: 'Health',
      mappings: texts({ value: 1, text: '✓ ok', color: 'good' }, { value: 0, text: '✗ failing', color: 'bad' }),
    },
    {
      field: 'Value #C',
      title: 'Wear',
      unit: 'percentunit',
      decimals: 0,
      thresholds: steps([0, 'good'], [0.9, 'warning'], [1, 'bad']),
    },
    { field: 'Value #D', title: 'Errors', unit: 'none', decimals: 0 },
    { field: 'Value #E', title: 'Temperature', unit: 'celsius', decimals: 0 },
    { field: 'Value #F', title: 'Size', unit: 'bytes' },
    { field: 'Value #G', title: 'SMART age', unit: 's' },
    { field: 'drive', title: 'Drive', width: 340 },
  ],
});
