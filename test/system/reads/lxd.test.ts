import { casesOfFullTier, testFailedReads } from '../../verdict/failed-reads/cases.ts';

testFailedReads(casesOfFullTier.filter(([source]) => source === 'lxd'));
