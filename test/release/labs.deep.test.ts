import { testCopiedLabs } from './copied-labs.ts';

testCopiedLabs('deep');
