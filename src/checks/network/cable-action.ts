import { actionWithHint, type Fault } from '../framework/finding.ts';

export const cableAction = (cables: readonly string[]): Pick<Fault, 'action' | 'hint'> =>
  cables.length === 0
    ? {}
    : actionWithHint(`Check the ${cables.length === 1 ? 'cable' : 'cables'} ${cables.join(', and ')}`);
