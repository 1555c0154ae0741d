import { sampleOfMixes, testRestarts } from '../../verdict/restarts/law.ts';

testRestarts(sampleOfMixes);
