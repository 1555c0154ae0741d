import { requireIsolation } from './isolation.ts';

// Vitest runs this file before each test file of a lab.
requireIsolation(`npm run test:${process.env.RACKWATCH_TEST_TIER}`);
