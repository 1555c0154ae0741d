import { expect, test } from 'vitest';
import { factsView } from '../../../../src/engine/insight.ts';
import { createMemberLookup } from '../../../../src/model/redundancy/survival/server-members.ts';

test('a peer with the name of an inherited property has no member', () => {
  const memberOf = createMemberLookup(factsView([]), { '10.0.0.11': 'a' });
  expect(['__proto__', 'constructor:179', '10.0.0.11:179'].map(memberOf)).toEqual([undefined, undefined, 'a']);
});
