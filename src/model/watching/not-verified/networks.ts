import type { FactsView } from '../../../engine/insight.ts';
import { frrFacts } from '../../../sources/frr/facts.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { currentList } from '../../known-list.ts';
import { mayHostsAnnounce } from '../../routing/announcers.ts';
import type { NotVerified } from './item.ts';

/** What is lost if the server hides the settings of the networks. */
export function networksNotVerified(facts: FactsView): readonly NotVerified[] {
  const hidden = currentList(facts, lxdFacts, 'networks').filter(({ isConfigHidden }) => isConfigHidden);
  if (hidden.length === 0) return [];
  const bridges = hidden.filter(({ kind }) => kind === 'bridge');
  const ovn = hidden.filter(({ kind }) => kind === 'ovn');
  const isAudited = facts.of(frrFacts).length > 0 && mayHostsAnnounce(facts);
  const unaudited = [
    ...(ovn.length > 0 ? ['wrong next hops', 'unexpected routes'] : []),
    ...(ovn.some(({ ipv4, ipv6 }) => !ipv4.address && !ipv6.address) ? ['the routes of some OVN networks'] : []),
    ...(bridges.length > 0 ? ['the routes of bridges'] : []),
  ];
  const gap = {
    source: facts.of(lxdFacts)[0]?.source ?? lxdFacts.source,
    reason: 'the server only shows the settings of a network to a key that may change them',
  };
  const dhcp: NotVerified = {
    ...gap,
    subject: 'the free addresses of bridges',
    remedy: 'only a key with full access can see them',
    input: 'network-dhcp',
  };
  const gaps = bridges.length > 0 ? [dhcp] : [];
  if (isAudited && unaudited.length > 0)
    gaps.push({
      ...gap,
      subject: new Intl.ListFormat('en-GB').format(unaudited),
      remedy: 'list important routes with their next hops in `insights.routes.expect`; this line stays',
      input: 'network-routes',
    });
  return gaps;
}
