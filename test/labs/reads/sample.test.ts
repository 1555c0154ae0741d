import { choose } from '../../support/labs/sample.ts';
import { cases, testFailedReads } from '../../verdict/failed-reads/cases.ts';

const ofLxd = cases.filter(([source]) => source === 'lxd');
const ofOthers = cases.filter(([source]) => source !== 'lxd');

testFailedReads([...choose(ofLxd, 1), ...choose(ofOthers, 3)], (kinds) => choose(kinds, 2));
