import { otherMixes, testRestarts } from '../../verdict/restarts/law.ts';

testRestarts(otherMixes.filter((_, index) => index % 2 === 1));
