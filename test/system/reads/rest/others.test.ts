import { otherCases, testFailedReads } from '../../../verdict/failed-reads/cases.ts';

testFailedReads(otherCases.filter(([source]) => source !== 'lxd'));
