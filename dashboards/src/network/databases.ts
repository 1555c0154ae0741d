import { steps, texts, upOrDown, yesIsGood } from '../kit/colors.ts';
import type { PanelDefinition } from '../kit/definition.ts';
import { graph, timeline } from '../kit/panels.ts';
import { job, ofMembers } from '../kit/shared.ts';
import { table } from '../kit/table.ts';

const leaderTexts = texts(
  { value: 1, text: '★ leader', color: 'neutral' },
  { value: 0, text: 'follower', color: 'unknown' },
);

export const databaseServers = table({
  title: 'Database servers',
  description: 'State, quorum and role of each server. Each database needs a majority of its servers.',
  queries: [
    `max by (db, server) (ovn_db_up{${job}})`,
    `max by (db, server) (ovn_db_connected{${job}})`,
    `max by (db, server) (ovn_db_leader{${job}})`,
    `max by (db, server, cid) (label_replace(ovn_db_info{${job}, cid!=""}, "cid", "$1", "cid", "(.{8}).*"))`,
    `0 * max by (db, server) (ovn_db_up{${job}}) + on(db) group_left() max by (db) (ovn_db_servers_connected{${job}})`,
  ],
  columns: [
    { field: 'db', title: 'Database' },
    { field: 'server', title: 'Server', width: 200 },
    { field: 'Value #A', title: 'Reachable', mappings: upOrDown },
    { field: 'Value #B', title: 'In quorum', mappings: yesIsGood },
    { field: 'Value #C', title: 'Role', mappings: leaderTexts },
    { field: 'Value #E', title: 'Servers in quorum', thresholds: steps([0, 'bad'], [1, 'good']) },
    { field: 'cid', title: 'Cluster ID' },
  ],
  sortBy: { title: 'Reachable' },
});

export const leader = timeline({
  title: 'Leader',
  description: 'Leader of each database over time. Frequent changes are caused by slow disks or network problems.',
  queries: { '{{db}} {{server}}': `max by (db, server) (ovn_db_leader{${job}})` },
  mappings: leaderTexts,
});

export const raftUnappliedEntries = graph({
  title: 'RAFT: unapplied entries',
  description: 'Number of log entries that a server has not applied. Requires the control sockets of OVN.',
  queries: { '{{db}} {{server}}': `max by (db, server) (ovn_raft_unapplied_entries{${job}})` },
  count: true,
  needs: 'control sockets of OVN',
});

export const delay = (matchers: string): PanelDefinition =>
  graph({
    title: 'Delay of northd and chassis',
    description: 'Time until northd and each chassis have applied the latest change.',
    next: 'network',
    queries: {
      '{{member}}': `max by (member) (ovn_chassis_delay_seconds{${matchers}})`,
      northd: `max(ovn_northd_delay_seconds{${job}})`,
    },
    lines: true,
    unit: 's',
    needs: 'the source ovn',
  });

export const pendingChanges = graph({
  title: 'Pending changes',
  description: 'Number of configuration changes that northd and each ovn-controller have not applied.',
  queries: {
    '{{member}}': `max by (member) (ovn_chassis_nb_cfg_lag{${ofMembers}})`,
    northd: `max(ovn_nb_cfg{${job}}) - max(ovn_sb_cfg{${job}})`,
  },
  count: true,
});
