import type { CheckAlert } from './check.ts';

/* Texts of the alerts that are generated from checks of OVN and Open vSwitch. */

const ovn = { file: 'ovn', severity: 'warning', component: 'ovn', dashboard: 'rackwatch-network' } as const;

export const vswitchPortFailed: CheckAlert = {
  ...ovn,
  for: ['5m', 'a card that is being replaced, or a driver that is reloaded'],
  summary: 'Open vSwitch cannot open the port {{ $labels.name }}',
  description:
    'OVN does not detect this: a gateway on {{ $labels.member }} stays there, and its networks have no external access if this is the uplink. ovs-vsctl show on {{ $labels.member }} has the error.',
  runbook: `If the port is the only one of the uplink bridge, the networks with a gateway on this member have no external access.

1. \`ovs-vsctl --columns=name,error find Interface error!=[]\` on the member gives the reason.
2. "Device or resource busy" means that another program or bridge uses the card, and "No such device" that the card is missing or has another name.
3. Correct the cause, then remove the port with \`ovs-vsctl del-port BRIDGE PORT\` and restart LXD or Incus, which adds the port again.`,
};

export const uplinkDown: CheckAlert = {
  ...{ ...ovn, severity: 'critical' },
  for: ['2m', 'a switch that restarts a port'],
  summary: '{{ $labels.name }} has no external access through {{ $labels.member }}',
  description:
    'Its gateway is on {{ $labels.member }}, and no port of the uplink bridge there has a link. OVN does not detect this, and does not move the gateway. Connect the cable, or evacuate {{ $labels.member }}.',
  runbook: `No traffic passes between the instances of the network and external hosts.

1. \`ovs-vsctl --columns=name,link_state,error list Interface\` on the member shows the ports. If the uplink bridge has none, compare
   \`ovs-vsctl get Open_vSwitch . external_ids:ovn-bridge-mappings\` and \`ovs-vsctl show\` with another member.
2. Look at the cable and at the port of the switch.
3. To move the gateways at once, run \`systemctl stop ovn-controller\` on the member. Its instances keep their flows.`,
};

export const controllerCutOff: CheckAlert = {
  ...ovn,
  for: ['5m', 'an upgrade or a restart of the database'],
  summary: 'ovn-controller on {{ $labels.member }} does not receive changes',
  description:
    'It has no connection to the southbound database, hangs, is not running, or waits for the version of ovn-northd. Traffic on {{ $labels.member }} is not affected yet. Instances that start or move there have no network, and gateways do not move to it. journalctl -u ovn-controller on {{ $labels.member }} has the reason.',
  runbook: `Nothing is broken until the next change of a network, a start of an instance or a failover.

1. Run \`ovn-appctl -t ovn-controller connection-status\` on the member. If there is no response, run \`systemctl restart ovn-controller\`.
2. \`ovs-vsctl get Open_vSwitch . external_ids:ovn-remote\` lists the servers. Test one with \`openssl s_client\` or \`nc\`.
3. An expired certificate is the usual reason: compare the dates of the files that \`ovs-vsctl get-ssl\` names.
4. If its log has "mismatch with northd version", upgrade ovn-controller or ovn-northd, whichever is older.
5. If it runs and answers, correct \`controller\` in the configuration of rackwatch: no socket has that path.`,
};

export const northdCutOff: CheckAlert = {
  ...ovn,
  for: ['5m', 'an upgrade or a restart of the databases'],
  summary: 'ovn-northd on the host of rackwatch cannot process changes',
  description:
    'It has no connection to at least one database, is paused, hangs, or is not running. It cannot take over if the active ovn-northd fails, and if it is the active one, no change of a network has an effect. ovn-appctl -t ovn-northd status shows whether it is paused.',
  runbook: `Traffic is not affected. If no other ovn-northd is active, changes of networks have no effect.

1. Run \`ovn-appctl -t ovn-northd status\`. If it is paused, run \`ovn-appctl -t ovn-northd resume\`. If there is no response, run \`systemctl restart ovn-northd\`.
2. \`ovn-appctl -t ovn-northd nb-connection-status\` and \`ovn-appctl -t ovn-northd sb-connection-status\` name the database that it does not reach.
3. \`journalctl -u ovn-northd\` has the reason: a certificate that has expired, or an old address in \`--ovnnb-db\` or \`--ovnsb-db\`.
4. Correct the cause, and restart ovn-northd on this host.
5. If it runs and answers, correct \`unixctl.northd\` in the configuration of rackwatch: no socket has that path.`,
};

export const databaseMemberDead: CheckAlert = {
  ...ovn,
  for: ['5m', 'a server that restarts'],
  summary: 'A dead server counts in the majority of an OVN database: {{ $labels.name }}',
  description:
    'The RAFT cluster lists this server, but has no contact with it. The database tolerates fewer failures than the number of its running servers suggests, so a reboot can end the quorum. Start the server, or remove it with ovs-appctl cluster/kick.',
  runbook: `The usual reason is a reinstalled host, which has joined with a new server id while its old id is still a member. Three of four
servers then work, and three are needed.

1. \`ovs-appctl -t /var/run/ovn/ovnsb_db.ctl cluster/status OVN_Southbound\` on the leader lists the members with the age of their last
   message. For the northbound database, use \`ovnnb_db.ctl\` and \`OVN_Northbound\`.
2. If the server still exists, start it, and add its address to the configuration of rackwatch.
3. Otherwise run \`ovs-appctl -t /var/run/ovn/ovnsb_db.ctl cluster/kick OVN_Southbound ID\`. Use the id from the alert, not the address,
   which the new server has as well. This needs a quorum, so do it before the next reboot.`,
};

export const nextHopDown: CheckAlert = {
  ...ovn,
  for: ['5m', 'a router that restarts'],
  summary: 'A logical router cannot reach its next hop: {{ $labels.name }}',
  description:
    'BFD between the router port and the next hop is down, and OVN does not use the routes over it. Without another next hop, the network has no external access. Check the next hop and its BFD session.',
  runbook: `OVN ignores every static route over this next hop. Networks with another next hop still have external access.

1. \`ovn-nbctl find BFD status=down\` shows the sessions.
2. Test the next hop from a host in the same network, and look at its BFD: \`vtysh -c 'show bfd peers'\` if it runs FRR.
3. If the next hop does not support BFD, remove the session: \`ovn-nbctl clear Logical_Router_Static_Route ROUTE bfd\`.`,
};

export const chassisLeftBehind: CheckAlert = {
  ...{ ...ovn, severity: 'info' },
  for: ['60m', 'the replacement of a host'],
  summary: 'The chassis {{ $labels.name }} is a leftover',
  description:
    'Its host has registered another chassis. Other members keep a tunnel to the old one, and OVN may choose it for a gateway. ovn-sbctl chassis-del removes it.',
  runbook: `Nothing is broken yet. The row remains after a host got a new system-id, for example by a reinstallation.

1. \`ovn-sbctl show\` lists all chassis with their hostnames.
2. \`ovn-sbctl chassis-del ID\` removes the old one. If the wrong one was removed, its ovn-controller registers it again.`,
};

export const systemIdShared: CheckAlert = {
  ...ovn,
  for: ['2m', 'a host that is replaced by its clone'],
  summary: '{{ $labels.name }} have the same system-id in Open vSwitch',
  description:
    'They overwrite the same chassis in the southbound database many times a second. Instances and gateways on them lose their network, and ovn-controller uses a whole CPU. Give one of them a new system-id.',
  runbook: `Tunnels to both hosts flap, and gateways move. The usual reason is a cloned disk.

1. \`ovs-vsctl get Open_vSwitch . external_ids:system-id\` on each member shows which members share the ID.
2. On the clone, run \`systemctl stop ovn-controller\`, then write the output of \`uuidgen\` to \`/etc/openvswitch/system-id.conf\`.
3. \`ovs-vsctl set Open_vSwitch . external_ids:system-id="$(cat /etc/openvswitch/system-id.conf)"\`, then \`systemctl start ovn-controller\`.`,
};
