import type { FactsView } from '../../engine/insight.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { currentList, knownList } from '../known-list.ts';
import type { ThingKind } from '../things.ts';
import { thingOf } from '../things.ts';
import type { Message } from './event.ts';
import { lxdMessages } from './lxd.ts';

/** The messages that the sources hold now. */
export const listMessages = (facts: FactsView): readonly Message[] => [
  ...lxdMessages(facts),
  ...cephMessages(facts),
  ...bmcMessages(facts),
];

const cephMessages = (facts: FactsView): readonly Message[] =>
  currentList(facts, cephFacts, 'log').map(({ atMs, daemon, id, level, member, text }) => {
    // Monitors and managers log on behalf of the cluster. A message about an OSD begins with the OSD's name.
    const name = /^osd\.\d+\b/.exec(text)?.[0] ?? daemon;
    const [, kind, key = ''] = /^(osd|mon|mgr|mds)\.(.+)$/.exec(name) ?? [];
    const osd =
      kind === 'osd' ? knownList(facts, cephFacts, 'osds')?.find((candidate) => candidate.id === key) : undefined;
    const thing = kind ? thingOf(kind as ThingKind, key) : thingOf('ceph');
    return {
      id,
      atMs,
      source: cephFacts.source,
      level,
      text,
      thing,
      name,
      member: osd?.member || member,
      part: 'storage',
    };
  });

const bmcMessages = (facts: FactsView): readonly Message[] =>
  facts.of(bmcFacts).flatMap(({ facts: { log = [], member }, target }) => {
    const name = member || target;
    const origin = { thing: thingOf('sensors', name), name, member: name, part: 'hardware' } as const;
    return log.map(({ atMs, id, level, text }) => ({ ...origin, id, atMs, source: bmcFacts.source, level, text }));
  });
