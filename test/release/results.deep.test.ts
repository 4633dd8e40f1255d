import { testReports } from './results.ts';

testReports('deep');
