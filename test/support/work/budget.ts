import { kindsOfWork, type Work } from './counts.ts';

/** By the path of a test file. A missing file or count is zero. */
export type Budget = Readonly<Record<string, Partial<Work>>>;

const MAX_RATIO = 1.02;
const MIN_RATIO = 0.9;

/** An unused budget is a problem too, because later tests could spend it unnoticed. */
export function compareWork(work: Work, allowed: Partial<Work> = {}): readonly string[] {
  const problems: string[] = [];
  for (const kind of kindsOfWork) {
    const limit = allowed[kind] ?? 0;
    const counted = `${work[kind]} ${kind}`;
    if (work[kind] > Math.ceil(MAX_RATIO * limit)) problems.push(`${counted} exceed the budget of ${limit}`);
    if (work[kind] < Math.floor(MIN_RATIO * limit)) problems.push(`${counted} are far below the budget of ${limit}`);
  }
  return problems;
}

/** JSON with one line for each file that does any work. */
export function formatBudget(budget: Budget): string {
  const withoutZeros = (_key: string, value: unknown) => (value === 0 ? undefined : value);
  const lines = Object.entries(budget)
    .filter(([, work]) => kindsOfWork.some((kind) => work[kind]))
    .map(([file, work]) => `  ${JSON.stringify(file)}: ${JSON.stringify(work, withoutZeros)}`);
  return `{\n${lines.sort().join(',\n')}\n}\n`;
}
