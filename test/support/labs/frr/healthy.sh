# shellcheck shell=bash disable=SC2034
# Sourced by up.sh after configs.sh: routers without faults and special cases. Each has sessions with both providers, with
# the two other routers, and with the three members of the LXD lab after these have started to announce routes.
sessions=4
router_conf() {
  local i=${1#r} k
  common $1
  cat <<X
interface uplink
 vrrp 10 version 3
 vrrp 10 priority $((210 - i * 10))
 vrrp 10 advertisement-interval 1000
 vrrp 10 ip 198.51.100.1
exit
!
bfd
 profile lab
  detect-multiplier 3
  transmit-interval 300
  receive-interval 300
 exit
exit
!
ip prefix-list OWN seq 5 permit 10.98.0.0/24
route-map TO-CORE permit 10
 match ip address prefix-list OWN
exit
!
router bgp 64512
 bgp router-id 10.255.0.$i
 no bgp ebgp-requires-policy
 bgp bestpath as-path multipath-relax
 timers bgp 3 9
 neighbor CORE peer-group
 neighbor CORE remote-as 64500
 neighbor CORE timers connect 1
 neighbor CORE bfd profile lab
 neighbor ROUTERS peer-group
 neighbor ROUTERS remote-as internal
 neighbor ROUTERS timers connect 1
 neighbor HOSTS peer-group
 neighbor HOSTS remote-as 64513
 neighbor HOSTS timers connect 1
$(for k in 1 2; do echo " neighbor 192.0.2.$k peer-group CORE"; done)
$(for k in 1 2 3; do [ $k = $i ] || echo " neighbor 198.51.100.1$k peer-group ROUTERS"; done)
$(for k in 4 5 6; do echo " neighbor 198.51.100.2$k peer-group HOSTS
 neighbor 198.51.100.2$k graceful-restart-disable"; done)
 address-family ipv4 unicast
  neighbor CORE route-map TO-CORE out
  neighbor ROUTERS next-hop-self
 exit-address-family
exit
!
X
}
