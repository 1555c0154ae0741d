import { texts, upOrDown, yesIsGood } from '../kit/colors.ts';
import { stat } from '../kit/panels.ts';
import { maintenanceTexts } from '../kit/shared.ts';
import { selected } from './selectors.ts';

export const reachable = stat({
  title: 'Reachable',
  description: 'Whether rackwatch reaches the server directly.',
  queries: { answers: `max(rackwatch_member_reachable{${selected}})` },
  mappings: upOrDown,
});

export const powerState = stat({
  title: 'Power state',
  description: 'Whether the server is switched on, according to its BMC.',
  queries: { power: `max(bmc_chassis_power_on{${selected}})` },
  mappings: texts({ value: 1, text: '✓ on', color: 'good' }, { value: 0, text: '✗ off', color: 'bad' }),
});

export const maintenance = stat({
  title: 'Maintenance',
  description: 'Whether the member is evacuated for maintenance.',
  queries: { maintenance: `max(rackwatch_member_maintenance{${selected}})` },
  mappings: maintenanceTexts,
});

export const lossTolerated = stat({
  title: 'Loss tolerated',
  description:
    'Whether the cluster survives the loss of this member: the others need memory for its instances, a copy of all data, quorums and gateways.',
  queries: { survives: `min(rackwatch_survives_member_loss{${selected}, resource!="storage_recovery"})` },
  mappings: yesIsGood,
});

export const uptime = stat({
  title: 'Uptime',
  description: 'Time since the host was started.',
  queries: { uptime: `max({__name__=~"(lxd|incus)_cluster_member_uptime_seconds", ${selected}})` },
  unit: 's',
  decimals: 0,
});
