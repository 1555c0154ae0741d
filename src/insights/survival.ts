import * as z from 'zod';
import { defineInsight } from '../engine/insight.ts';
import { type Emit, gauge, info } from '../engine/metric.ts';
import { switchLosses } from '../model/network/cables/cabled-ports.ts';
import { preferredMembers } from '../model/redundancy/survival/absences.ts';
import { instancesWithoutDestination } from '../model/redundancy/survival/destinations.ts';
import type { Loss } from '../model/redundancy/survival/loss.ts';
import { osdLosses } from '../model/redundancy/survival/storage.ts';
import { listLosses } from '../model/redundancy/survival.ts';
import { countServersDown } from '../model/services/backends.ts';
import { configuredServices } from './services.ts';

const memberLabels = ['member', 'resource', 'name'] as const;
const osdLabels = ['osd', 'member', 'device_class'] as const;

const survivesMember = gauge('rackwatch_survives_member_loss', {
  help: '1 if the resource survives the loss of this member.',
  labels: memberLabels,
});
const lossByDesign = info('rackwatch_member_loss_by_design_info', {
  help: 'Resources that would not survive the loss of the member even if everything worked.',
  labels: memberLabels,
});
const memberMarginBytes = gauge('rackwatch_member_loss_margin_bytes', {
  help: 'Free memory or raw storage after the loss of the member.',
  labels: memberLabels,
});
const memberMarginRatio = gauge('rackwatch_member_loss_margin_ratio', {
  help: 'Free memory or raw storage after the loss of the member, relative to the remaining usable capacity.',
  labels: memberLabels,
});
const survivesOsd = gauge('rackwatch_survives_osd_loss', {
  help: '1 if all data on the OSD can be restored elsewhere after its loss.',
  labels: osdLabels,
});
const osdMarginBytes = gauge('rackwatch_osd_loss_margin_bytes', {
  help: 'Free raw storage after the loss of the OSD.',
  labels: osdLabels,
});
const survivesSwitch = gauge('rackwatch_survives_switch_loss', {
  help: '1 if links of this role remain after the loss of the switch.',
  labels: ['switch', 'role'],
});

const withoutDestination = info('rackwatch_instance_without_destination_info', {
  help: 'Running instances that no other member can run.',
  labels: ['project', 'name', 'member', 'reason'],
});

const absence = info('rackwatch_absence_info', {
  help: 'The OVN gateway of the network fails over whenever the member in the label `absent` is down.',
  labels: ['absent', 'network'],
});
const serversDown = gauge('rackwatch_backend_servers_down', {
  help: 'Number of servers of an HAProxy backend that are down on at least one load balancer, except disabled ones.',
  labels: ['project', 'proxy', 'member'],
});

const configSchema = z.strictObject({
  usable_ratio: z
    .number()
    .gt(0)
    .max(1)
    .default(0.85)
    .describe('Maximum fill level of OSDs after a recovery. Ceph warns at 0.85 (nearfull) and stops recovery at 0.9.'),
  servers: z
    .record(z.string(), z.string().min(1))
    .default({})
    .describe(
      'Maps HOST or HOST:PORT of an OVN database server to the member that runs it. Only needed for unknown addresses. `preflight` also looks up the names of routers, DNS servers, load balancers and Ceph hosts here; use any other name for a host outside the cluster.',
    ),
});

export const survival = defineInsight({
  name: 'survival',
  help: 'Effects of the loss of a member, an OSD or a switch.',
  metrics: [
    survivesMember,
    lossByDesign,
    memberMarginBytes,
    memberMarginRatio,
    survivesOsd,
    osdMarginBytes,
    survivesSwitch,
    withoutDestination,
    absence,
    serversDown,
  ],
  configSchema,
  derive(input) {
    const { config, emit, facts } = input;
    for (const loss of listLosses(facts, configuredServices(input), config.usable_ratio)) emitLoss(emit, loss);
    for (const { deviceClass, marginBytes, member, osd, survives } of osdLosses(facts, config.usable_ratio)) {
      const labels = { osd, member, device_class: deviceClass };
      emit(survivesOsd, labels, survives ? 1 : 0);
      emit(osdMarginBytes, labels, marginBytes);
    }
    for (const { role, survives, switch: name } of switchLosses(facts))
      emit(survivesSwitch, { switch: name, role }, survives ? 1 : 0);
    for (const { instance, obstacle: reason = '' } of instancesWithoutDestination(facts)) {
      const { member, name, project } = instance;
      emit(withoutDestination, { project, name, member, reason }, 1);
    }
    for (const labels of preferredMembers(facts)) emit(absence, labels, 1);
    for (const { count, ...labels } of countServersDown(facts)) emit(serversDown, labels, count);
  },
});

function emitLoss(emit: Emit, { failsByDesign, margin, member, name = '', resource, survives }: Loss): void {
  const labels = { member, resource, name };
  emit(survivesMember, labels, survives ? 1 : 0);
  if (failsByDesign && !survives) emit(lossByDesign, labels, 1);
  if (margin) emit(memberMarginBytes, labels, margin.bytes);
  if (margin?.ratio !== undefined) emit(memberMarginRatio, labels, margin.ratio);
}
