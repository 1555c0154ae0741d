import { expect, test } from 'vitest';
import { mutantsOf } from '../../../tools/mutants/mutate.ts';

const changed = (line: string) => mutantsOf('f.ts', line).map(({ after }) => after);

test('creates a mutant for each operator and constant', () => {
  expect(changed('return a === b && c < 1;')).toEqual([
    'return a !== b && c < 1;',
    'return a === b || c < 1;',
    'return a === b && c <= 1;',
    'return a === b && c < 0;',
  ]);
  expect(changed('return !isOpen;')).toEqual(['return isOpen;']);
});

test('does not change comments, imports, HELP texts, types and arrows', () => {
  for (const line of [
    '// a === b',
    ' * a && b',
    "import { a } from './b.ts';",
    "help: 'a + b',",
    "const up = serverGauge('ovn_db_up', '1 if it answers, 0 if not.');",
    'const f = (a: A<B>) => a;',
  ])
    expect(changed(line)).toEqual([]);
});

test('a mutant changes one line, which it names', () => {
  const [mutant, ...otherMutants] = mutantsOf('f.ts', 'const a = 5;\nconst b = a > 3;\nexport { b };\n');
  expect(otherMutants).toEqual([]);
  expect(mutant).toMatchObject({ line: 2, text: 'const a = 5;\nconst b = a >= 3;\nexport { b };\n' });
});
