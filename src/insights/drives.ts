import { defineInsight } from '../engine/insight.ts';
import { emitKnown, gauge, info } from '../engine/metric.ts';
import { listDrives, wearOf } from '../model/hardware/drives/drives.ts';
import { symptomsOf } from '../model/hardware/drives/health.ts';
import { isUnhealthy } from '../sources/bmc/facts.ts';
import { errorKinds } from '../sources/lxd/facts.ts';

const labels = ['member', 'drive'] as const;
const driveInfo = info('rackwatch_drive_info', {
  help: 'Identity, place and users of a physical drive, with its ids in findings (thing) and in the BMC (id).',
  labels: [...labels, 'thing', 'id', 'serial', 'model', 'media', 'bay', 'device', 'daemons', 'pool'],
});
const healthy = gauge('rackwatch_drive_healthy', {
  help: '1 if SMART or the BMC reports the drive as healthy, 0 if it is failing.',
  labels,
});
const size = gauge('rackwatch_drive_size_bytes', { help: 'Capacity of the drive.', labels });
const wear = gauge('rackwatch_drive_wear_ratio', {
  help: 'Used share of the rated writes of the drive, which can exceed 1.',
  labels,
});
const temperature = gauge('rackwatch_drive_temperature_celsius', {
  help: 'Temperature of the drive in its last SMART sample.',
  labels,
});
const errors = gauge('rackwatch_drive_errors', {
  help: 'Bad sectors or errors of the drive in its last SMART sample.',
  labels: [...labels, 'kind'],
});
const sampled = gauge('rackwatch_drive_smart_timestamp_seconds', {
  help: 'Time of the last SMART sample of the drive, in seconds since the epoch.',
  labels,
});

export const drives = defineInsight({
  name: 'drives',
  help: 'The physical drives, joined by member and serial number from LXD or Incus, Ceph, Redfish, IncusOS and node_exporter.',
  metrics: [driveInfo, healthy, size, wear, temperature, errors, sampled],
  derive({ emit, facts, nowMs }) {
    for (const one of listDrives(facts)) {
      const {
        bay = '',
        component,
        device = '',
        id: drive,
        media = '',
        member,
        model = '',
        pool = '',
        serial = '',
        smart = {},
      } = one;
      const [thing, id, daemons] = [one.thing.id, component?.id ?? '', one.daemons.join()];
      emit(driveInfo, { member, drive, thing, id, serial, model, media, bay, device, daemons, pool }, 1);
      const isFailing = symptomsOf(one, nowMs).size > 0 || (component && isUnhealthy(component));
      if (isFailing || one.isVerified) emit(healthy, { member, drive }, isFailing ? 0 : 1);
      emitKnown(emit, size, { member, drive }, one.sizeBytes);
      emitKnown(emit, wear, { member, drive }, wearOf(one));
      emitKnown(emit, temperature, { member, drive }, smart.celsius);
      emitKnown(emit, sampled, { member, drive }, smart.atMs && Math.round(smart.atMs / 1000));
      for (const kind of errorKinds) emitKnown(emit, errors, { member, drive, kind }, smart.errors?.[kind]);
    }
  },
});
