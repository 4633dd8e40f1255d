import { QUICK_RUNS } from './budget.ts';
import { testScenarios } from './test-scenarios.ts';

await testScenarios(QUICK_RUNS);
