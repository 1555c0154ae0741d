import { otherCases, testFailedReads } from '../../../verdict/failed-reads/cases.ts';

testFailedReads(otherCases.filter(([source], index) => source === 'lxd' && index % 2 === 0));
