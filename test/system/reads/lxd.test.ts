import { seededCases, testFailedReads } from '../../verdict/failed-reads/cases.ts';

testFailedReads(seededCases.filter(([source]) => source === 'lxd'));
