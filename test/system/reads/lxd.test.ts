import { cases, testFailedReads } from '../../verdict/failed-reads/cases.ts';

testFailedReads(cases.filter(([source]) => source === 'lxd'));
