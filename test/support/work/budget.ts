import { kindsOfWork, noWork, type Work } from './counts.ts';

/** By the path of a test file. A file without an entry may do no work in simulated time. */
export type Budget = Readonly<Record<string, Work>>;

const MAX_RATIO = 1.02;
const MIN_RATIO = 0.9;

/** An unused budget is a problem too, because later tests could spend it unnoticed. */
export function compareWork(work: Work, allowed: Work = noWork()): readonly string[] {
  const problems: string[] = [];
  for (const kind of kindsOfWork) {
    const counted = `${work[kind]} ${kind}`;
    if (work[kind] > Math.ceil(MAX_RATIO * allowed[kind]))
      problems.push(`${counted} exceed the budget of ${allowed[kind]}`);
    if (work[kind] < Math.floor(MIN_RATIO * allowed[kind]))
      problems.push(`${counted} are far below the budget of ${allowed[kind]}`);
  }
  return problems;
}

/** JSON with one line for each file that does any work. */
export function formatBudget(budget: Budget): string {
  const lines = Object.entries(budget)
    .filter(([, work]) => kindsOfWork.some((kind) => work[kind] > 0))
    .map(([file, work]) => `  ${JSON.stringify(file)}: ${JSON.stringify(work)}`);
  return `{\n${lines.sort().join(',\n')}\n}\n`;
}
