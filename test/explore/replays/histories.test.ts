import { test } from 'vitest';
import { checkHistories } from '../../verdict/histories/history.ts';

test('generated histories on one server', () => checkHistories(false, 150));

test('generated histories on a cluster', () => checkHistories(true, 150));
