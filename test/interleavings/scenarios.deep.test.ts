import { FULL_RUNS } from './budget.ts';
import { testScenarios } from './test-scenarios.ts';

await testScenarios(FULL_RUNS);
