import type { CheckAlert } from './check.ts';

/* Texts of the alerts that are generated from checks. */

export const managersConflict: CheckAlert = {
  file: 'ceph',
  severity: 'warning',
  component: 'ceph',
  dashboard: 'rackwatch-storage',
  for: ['10m', 'a failover takes less time'],
  summary: '{{ $labels.name }}: managers and monitors report different states',
  description:
    'Several managers claim to be active, the monitors report another active manager than the one that responds, or rackwatch cannot reach the monitors. Compare ceph mgr stat with the status page.',
  runbook: `Clients are not affected. A manager without a connection to the monitors may repeat old values permanently.

1. \`ceph mgr stat\` names the active manager. The status page of rackwatch shows the difference.
2. If several claim to be active, restart the one that \`ceph mgr stat\` does not name:
   run \`systemctl restart ceph-mgr@HOST\` on its host.
3. If rackwatch cannot reach the monitors, open TCP 3300 and 6789 from its host to all of them.`,
};

export const instanceWithoutDestination: CheckAlert = {
  file: 'lxd',
  severity: 'info',
  component: 'instances',
  dashboard: 'rackwatch-instances',
  for: ['60m', 'time to change several members, groups or projects'],
  summary: '{{ $labels.name }} can only run on {{ $labels.member }}',
  description:
    'If {{ $labels.member }} fails or is evacuated, {{ $labels.name }} stays down, even if other members have enough memory. Compare its architecture, cluster group and project with lxc (or incus) cluster list.',
  runbook: `Nothing is broken yet. A placement rule of LXD or Incus excludes every other member. The label \`reason\` of
\`rackwatch_instance_without_destination_info\` names this rule:

| reason | what to compare |
|---|---|
| \`architecture\` | the instance's architecture and those of the members |
| \`scheduler\` | \`lxc cluster show MEMBER\`: \`scheduler.instance\` is \`manual\` or \`group\` |
| \`cluster_group\` | \`volatile.cluster.group\` of the instance, and \`lxc cluster group show GROUP\` |
| \`project\` | \`restricted.cluster.groups\` of the project |
| \`placement_group\` | a placement group with the rigor \`strict\` |

Add a member that the rule allows, or change the rule. If the instance may be down while its member is down, set \`cluster.evacuate\`
to \`stop\`, or accept the finding with \`rackwatch accept\`.`,
};

const haproxyAlert = { file: 'haproxy', component: 'services', dashboard: 'rackwatch-haproxy' } as const;

export const frontendStopped: CheckAlert = {
  ...haproxyAlert,
  severity: 'warning',
  for: ['10m', 'an operator may stop a frontend briefly to move its clients'],
  summary: 'A frontend is stopped: {{ $labels.name }}',
  description:
    'HAProxy rejects all clients of this frontend, although its servers may work. It was disabled at the socket of HAProxy. If it is paused, the command enable frontend NAME enables it again. If it is stopped, reload HAProxy.',
  runbook: `Clients of this load balancer get no connection. The frontend may still be open on other load balancers.

1. \`echo "show stat" | socat - /run/haproxy/admin.sock\` in the instance: the line of the frontend has \`STOP\` or \`PAUSED\`.
2. If it is \`PAUSED\`, run \`echo "enable frontend FRONTEND" | socat - /run/haproxy/admin.sock\`.
3. If it is \`STOP\`, the frontend has released its port. Reload HAProxy.`,
};

export const oldWorkersAlert: CheckAlert = {
  ...haproxyAlert,
  severity: 'info',
  for: ['60m', 'old workers exit when their clients disconnect'],
  summary: 'HAProxy has many old workers: {{ $labels.name }}',
  description:
    'Each reload leaves a worker that serves its old connections with the old configuration, and keeps its memory. Set hard-stop-after in the section global, or reload less often.',
  runbook: `Nothing is broken yet. Each old worker needs as much memory as the new one, and uses the previous configuration.

1. \`echo "show proc" | socat - /run/haproxy-master.sock\` lists the workers with their age.
2. \`hard-stop-after 1h\` in the section \`global\` ends them an hour after a reload.
3. Something that reloads HAProxy every few minutes, such as a certificate hook, should only do so after a change.`,
};

export const agentSilent: CheckAlert = {
  ...haproxyAlert,
  severity: 'warning',
  for: ['10m', 'a restart of the agent'],
  summary: 'HAProxy cannot reach agents of its servers: {{ $labels.name }}',
  description:
    'HAProxy keeps the last weight and state that the agent has returned. A drained server stays drained, and an overloaded one gets as many requests as before. Check the agent on the server.',
  runbook: `Clients notice nothing at first. The server keeps the weight and state that the agent has last set.

1. \`echo "show stat" | socat - /run/haproxy/admin.sock\`: the column \`agent_status\` has the reason, such as \`L4CON\` for a refused connection.
2. Start the agent on the server, or open its port (\`agent-port\`).
3. To use the server without its agent, send \`disable agent BACKEND/SERVER\` and then \`set server BACKEND/SERVER state ready\` to the same
   socket.`,
};

const dnsAlert = { file: 'dns', severity: 'warning', component: 'services', dashboard: 'rackwatch-dns' } as const;

export const serialWentBack: CheckAlert = {
  ...dnsAlert,
  for: ['15m', 'a server that starts with an old file fetches the newest version'],
  summary: 'A zone has a lower serial than before: {{ $labels.name }}',
  description:
    'Other servers keep the version with the higher serial, and never fetch this one. Clients get old data from them. Set a serial that is higher than that of every server.',
  runbook: `Clients get old or new data, depending on the server that answers. The fault does not clear by itself.

A backup was restored on the primary, or a serial was mistyped. \`dig +short SOA ZONE @SERVER\` shows the serial of each server.

1. On the primary, set a serial above the highest one, and reload the zone.
2. If the server is a secondary, it has loaded an old file: \`nsd-control force_transfer ZONE\` or \`rndc retransfer ZONE\`.`,
};

export const tcpFails: CheckAlert = {
  ...dnsAlert,
  for: ['10m', 'a restart, and a few lost packets'],
  summary: '{{ $labels.name }} does not answer DNS by TCP',
  description:
    'Small responses arrive by UDP, but large ones and zone transfers fail. A firewall blocks TCP port 53, or the server does not listen there.',
  runbook: `Clients cannot get responses that are too large for UDP, such as signed ones and long TXT records.

1. \`dig +tcp SOA ZONE @ADDRESS\` from the host of rackwatch, then from the server itself.
2. If it only works on the server itself, open TCP port 53 in the firewall or the network ACL.
3. If it fails there as well, check \`ss -ltn sport = :53\`, then the limit of TCP clients in the configuration (\`tcp-count\`, \`incoming-num-tcp\`).`,
};

export const recursionFails: CheckAlert = {
  ...dnsAlert,
  for: ['5m', 'a route change or a restart of the uplink'],
  summary: '{{ $labels.name }} resolves only names from its cache',
  description:
    'The resolver only answers names from its cache, perhaps with expired data, because it cannot reach other servers. Check its external connection.',
  runbook: `Clients get errors for all names that were not queried recently, and soon for all others.

1. \`dig @ADDRESS anything-new.example.net\` returns SERVFAIL. Newer versions add the reason as an extended error (\`EDE\`).
2. In the instance, query a root server or the forwarder: \`dig @198.41.0.4 . NS\`. If it does not answer, the route, NAT or firewall is the cause.
3. Withdraw the anycast route of the resolver until it resolves names again.`,
};

export const signatureExpires: CheckAlert = {
  ...dnsAlert,
  for: ['30m', 'time to sign the zone and to transfer it to all servers'],
  summary: 'The DNSSEC signatures of {{ $labels.name }} expire soon, or have expired',
  description:
    'After the expiry, validating resolvers answer all names of the zone with SERVFAIL. The signer has stopped, or a server does not fetch the new version. Sign the zone again.',
  runbook: `When the signatures expire, clients of validating resolvers cannot resolve any name of the zone.

1. \`dig +dnssec SOA ZONE @SERVER\` shows when the signature of each server expires, as YYYYMMDDHHMMSS in UTC.
2. If only some servers have old signatures, their transfers fail.
3. If all servers have old signatures, the signer has stopped or lacks its keys. Sign the zone with \`rndc sign ZONE\` (BIND), \`knotc zone-sign ZONE\` (Knot), or the timer that runs \`ldns-signzone\`.`,
};

export const catalogInvalid: CheckAlert = {
  ...dnsAlert,
  file: 'nsd',
  for: ['10m', 'the next version of the catalog may be valid'],
  summary: 'NSD rejects a catalog zone: {{ $labels.name }}',
  description:
    'The server neither adds new zones nor removes old ones until the catalog is valid. It still answers the zones that it has. nsd-control zonestatus shows the reason.',
  runbook: `Zones that were added after the catalog became invalid do not exist on this server: it answers REFUSED.

1. \`nsd-control zonestatus CATALOG\` in the instance: the line \`catalog-invalid\` has the reason.
2. Correct the catalog at its primary: it needs one TXT record \`version\` with the value \`2\`, and one PTR record per member zone.
3. NSD can consume only one catalog zone, and rejects a second one as invalid.`,
};

export const delegationBroken: CheckAlert = {
  ...dnsAlert,
  for: ['10m', 'time for a server to fetch the new keys'],
  summary: 'The DS records of {{ $labels.name }} match none of its keys',
  description:
    'Validating resolvers answer all names of the zone with SERVFAIL. The zone has new keys, and its parent still has the DS records of the old ones. Replace them at the registrar, or restore the old key.',
  runbook: `The whole zone fails for clients of validating resolvers, as soon as their caches expire.

1. \`dig +short DS NAME\` shows the records of the parent, with the key tag first. \`dig +multiline DNSKEY NAME @SERVER\` shows the keys with their tags (\`key id\`).
2. If the old key still exists, publish it again and sign with it. That is the fastest way, since caches keep DS records for up to a day.
3. If the old key is lost, remove the DS records at the registrar, and add the DS record of the new key once all caches have expired. \`dnssec-dsfromkey\` or \`ldns-key2ds\` prints that record.
4. If only some servers lack the key, their transfers fail.`,
};

const routingAlert = { file: 'frr', severity: 'warning', component: 'frr', dashboard: 'rackwatch-routing' } as const;

export const policyMissing: CheckAlert = {
  ...routingAlert,
  for: ['10m', 'an operator may still be configuring the session'],
  summary: '{{ $labels.name }}: the session has no routing policy, so it exchanges no routes',
  description:
    "FRR exchanges no routes with an eBGP peer without a policy (RFC 8212), although the session is established. vtysh -c 'show bgp summary' marks it with (Policy). Add a route-map for both directions.",
  runbook: `The session is established, but exchanges no routes. If it is the only one with a provider, the cluster has no internet access.

1. \`vtysh -c 'show bgp summary'\` on the router shows \`(Policy)\` instead of numbers of prefixes.
2. Add route-maps to the peer or its group: \`neighbor PEER route-map IN in\` and \`neighbor PEER route-map OUT out\`.
3. If it worked before an upgrade or a reload, a part of the configuration was not applied: \`vtysh -C -f /etc/frr/frr.conf\`.`,
};

const fibreAlert = { file: 'switch', severity: 'warning', component: 'switch', dashboard: 'rackwatch-switch' } as const;

export const lightOutOfRange: CheckAlert = {
  ...fibreAlert,
  for: ['15m', 'a person cleans or moves the fibre'],
  summary: 'The received light of {{ $labels.name }} is outside of the limits of its transceiver',
  description:
    'The link still works. With less light, frames are damaged, and finally the link fails. Clean both connectors, then replace the patch cable, then the transceiver at the other end.',
  runbook: `Nothing is broken yet. The status page names the other end of the fibre, and shows whether frames are already damaged.

1. If there is too little light, check on the dashboard whether it decreased suddenly or slowly. A bent fibre or a dirty connector causes a sudden decrease, and a worn laser at the other end a slow one.
2. Clean the connectors at both ends, then replace the patch cable.
3. If there is still too little light, replace the transceiver at the other end.
4. If there is too much light, the transceivers are made for a longer fibre and can damage each other. Use short-range transceivers or an attenuator.`,
};

export const transceiverFailing: CheckAlert = {
  ...fibreAlert,
  for: ['15m', 'a laser warms up after the start'],
  summary: 'The transceiver in {{ $labels.name }} works outside of its limits',
  description:
    'Its temperature or the light that it transmits is outside of the limits of the module. The link will fail. Prepare a spare transceiver, and check the temperature of the switch.',
  runbook: `The link still works. The status page has the reading and the limit.

1. If the transceiver is too hot, compare it with the others in the switch. If all are hot, check the intake air and the fans of the switch.
2. If it transmits too little light, the laser is worn. Replace the transceiver; most switches can keep running during the replacement.`,
};
