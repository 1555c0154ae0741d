import { ofMembers } from '../kit/shared.ts';

/** Without an answer from one of the selected BMCs, the absence of faults is unknown. */
export const isSelectedAnswering = `bmc_up{${ofMembers}} == 1`;
