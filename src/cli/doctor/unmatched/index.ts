import type { DoctorInput } from '../input.ts';
import { unmatchedFamilies } from './families.ts';
import { unmatchedExpectations, unmatchedIgnoredRoutes, unmatchedRedundancyEntries } from './insights.ts';
import type { UnmatchedLine } from './line.ts';
import { unmatchedMembers } from './members.ts';
import { unmatchedProbes } from './probes.ts';
import { unmatchedServices } from './services.ts';
import { unmatchedLinks, unmatchedPools, unmatchedPortRoles, unmatchedPrefixes } from './sources.ts';

const finders = [
  unmatchedMembers,
  unmatchedLinks,
  unmatchedFamilies,
  unmatchedPools,
  unmatchedPrefixes,
  unmatchedPortRoles,
  unmatchedServices,
  unmatchedProbes,
  unmatchedExpectations,
  unmatchedRedundancyEntries,
  unmatchedIgnoredRoutes,
];

export const listUnmatched = (input: DoctorInput): readonly UnmatchedLine[] => finders.flatMap((find) => find(input));
