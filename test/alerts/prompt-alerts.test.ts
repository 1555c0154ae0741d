import { expect, test } from 'vitest';
import { createLimits } from '../../src/checks/limits.ts';
import { renderRules } from '../../src/rules/render.ts';

test.each(['InstanceDown', 'InstanceEndedByItself'])(
  'a delay that the operator has set for %s is the only one',
  (name) => {
    const rules = renderRules({ limits: createLimits({ [`${name}.for`]: '10m' }) });
    const rule = rules.find((one) => 'alert' in one && one.alert === name);
    expect(rule).toMatchObject({
      for: '10m',
      expr: expect.stringMatching(/^\(\(rackwatch_scrapes:\w+ == 1\) unless /),
    });
  },
);
