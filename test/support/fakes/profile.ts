import type { SourceProfile } from '../../../src/engine/cluster-part.ts';

/** Profile of a source for tests. */
export const fakeProfile: SourceProfile = {
  title: 'Fake',
  healthyTexts: { services: 'The fake is healthy.' },
  unreachableAlert: () => 'TargetSilent',
  dashboards: {},
};
