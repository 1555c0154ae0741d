import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { faults } from '../../checks/clusters/cluster.ts';
import { type Kind, kinds } from '../../checks/clusters/kinds.ts';
import {
  allCollectors,
  fewerSourcesFindNoMore,
  missingHidesNoFault,
  missingIsNoFault,
  silenceIsNoFault,
} from '../../checks/clusters/missing.ts';
import {
  anyClusterIsOk,
  faultIsTheCause,
  kindIsOk,
  type Property,
  switchHidesNoOther,
} from '../../checks/clusters/properties.ts';
import { sameFindings } from '../../checks/clusters/same.ts';

function expectProperty(name: string, property: Property, numRuns: number): void {
  test(name, async () => {
    const assertion = fc.property(fc.gen(), (value) => {
      expect(property(value)).toEqual([]);
    });
    await fc.assert(assertion, { numRuns });
  });
}

describe('a healthy cluster is ok', () => {
  expectProperty('any cluster', anyClusterIsOk, 200);
  for (const kind of Object.keys(kinds) as Kind[]) expectProperty(kind, kindIsOk(kind), 20);
});

describe('a fault is found once, as the cause', () => {
  for (const [name, inject] of Object.entries(faults)) expectProperty(name, faultIsTheCause(inject), 25);
});

describe('a fault that is switched off hides no other', () => {
  for (const [name, inject] of Object.entries(faults)) expectProperty(name, switchHidesNoOther(inject), 3);
});

describe('missing information is unknown, neither ok nor a fault', () => {
  for (const lost of allCollectors)
    expectProperty(`${lost.source} without ${lost.collector}`, missingIsNoFault(lost), 8);
  for (const source of new Set(allCollectors.map(({ source }) => source))) {
    expectProperty(`${source} is silent`, silenceIsNoFault(source, false), 10);
    expectProperty(`${source} has never answered`, silenceIsNoFault(source, true), 10);
  }
  expectProperty('only some sources are watched', fewerSourcesFindNoMore, 300);
  for (const [name, inject] of Object.entries(faults))
    expectProperty(`${name}, without evidence`, missingHidesNoFault(inject), 5);
});

describe('irrelevant changes have no effect', () => {
  for (const [name, property] of Object.entries(sameFindings)) expectProperty(name, property, 150);
});
