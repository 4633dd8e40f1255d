/** The scenarios of closing, with a budget for the fast suite: a fault there loses an item without any error. */
import { testScenarios } from './test-scenarios.ts';

await testScenarios(60, /clos/);
