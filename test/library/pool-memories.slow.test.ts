import { test } from 'vitest';
import { inProcess } from './in-process.ts';

const SCENARIOS = new URL('pool/memories.ts', import.meta.url);

test.for([
  ['is freed in both threads once it is dropped', 'droppedObjectIsFreed'],
  ['arrives with its memory after a collection, an abort and a crash', 'liveObjectKeepsItsMemory'],
])('an object that many calls pass and return %s', ([, scenario]) => inProcess(SCENARIOS, scenario));
