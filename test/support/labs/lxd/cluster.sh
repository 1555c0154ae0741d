#!/bin/bash
# Starts an LXD cluster with two running containers per member in two projects. Restarts stopped members.
. "$(dirname "$0")/common.sh"
start_bridge
start_lxcfs
for member in $members; do
  start_netns $member
  start_lxd $member
done
for member in $members; do wait_lxd $member; done
is_clustered m1 || on m1 lxd init --preseed <<PRESEED
config:
  core.https_address: "$(endpoint m1 8443)"
  core.metrics_address: "$(endpoint m1 8444)"
  images.auto_update_interval: "0"
storage_pools:
- {name: default, driver: dir}
networks:
- {name: lxdbr8, type: bridge, config: {ipv4.address: 10.98.0.1/24, ipv4.nat: "false", ipv6.address: none}}
profiles:
- name: default
  devices:
    root: {type: disk, path: /, pool: default}
    eth0: {type: nic, network: lxdbr8, name: eth0}
cluster: {server_name: $(name_of m1), enabled: true}
PRESEED
for member in ${members#m1 }; do
  is_clustered $member && continue
  token=$(on m1 lxc cluster add "$(name_of $member)" -q | tail -1)
  on $member lxd init --preseed <<PRESEED
cluster:
  enabled: true
  server_address: "$(endpoint $member 8443)"
  cluster_token: $token
  member_config:
  - {entity: storage-pool, name: default, key: source, value: ""}
PRESEED
  on $member lxc config set core.metrics_address "$(endpoint $member 8444)"
done
import_image m1
create_projects m1
trust_certificates m1
# Uses the list only, because LXD may not return more about instances on a member that has just started.
is_there() { # PROJECT NAME
  on m1 lxc query "/1.0/instances?project=$1" | jq -e --arg name "$2" 'any(.[]; split("?")[0] | endswith("/" + $name))' >/dev/null
}
launch() { # PROJECT NAME MEMBER
  is_there "$1" "$2" || on m1 lxc -q --project "$1" launch bb "$2" --target "$(name_of "$3")"
}
launching=()
for member in $members; do
  { launch default "${prefix}a${member#m}" "$member" && launch web "${prefix}k${member#m}" "$member"; } &
  launching+=($!)
done
for pid in "${launching[@]}"; do wait "$pid"; done
