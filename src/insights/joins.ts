import { defineInsight } from '../engine/insight.ts';
import { gauge, info } from '../engine/metric.ts';
import { describeMembers } from '../model/members/joins/member-names.ts';
import { measureJoins } from '../model/members/joins/misses.ts';

const memberInfo = info('rackwatch_member_info', {
  help: 'Names of a member in other systems: OVN chassis, Ceph host and BMC address.',
  labels: ['member', 'hostname', 'chassis', 'bmc', 'ceph_host'],
});
const coverage = gauge('rackwatch_join_coverage_ratio', {
  help: 'Fraction of the things in one system that have a match in another system.',
  labels: ['join'],
});

export const joins = defineInsight({
  name: 'joins',
  help: 'Names of the members in each system, and how many things of different systems match. `rackwatch doctor` lists those without a match.',
  metrics: [memberInfo, coverage],
  derive({ facts, emit }) {
    for (const { bmc, cephHost, chassis, hostname, member } of describeMembers(facts)) {
      emit(memberInfo, { member, hostname, chassis, bmc, ceph_host: cephHost }, 1);
    }
    for (const { join, missed, total } of measureJoins(facts)) emit(coverage, { join }, (total - missed) / total);
  },
});
