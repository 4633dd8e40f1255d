import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { inProcess } from '../in-process.ts';

const SCENARIOS = new URL('./address-scenarios.ts', import.meta.url);

const isLinux = process.platform === 'linux';
const isLimited = isLinux && /^Max address space +\d/m.test(readFileSync('/proc/self/limits', 'latin1'));

test.for(['this', '39 bits', 'no /proc'])('1,000 live channels are compiled; system: %s', (system, { skip }) => {
  skip(isLimited, 'ulimit -v is set');
  return inProcess(SCENARIOS, 'liveChannels', [system]);
});

test('objects are compiled beside the memories of workers, of a lab or of the program', ({ skip }) => {
  skip(isLimited || process.arch !== 'x64', 'the address space may be too small');
  return inProcess(SCENARIOS, 'besideOtherMemories');
});

test.for(['39 bits', 'no /proc, 39 bits'])(
  'the limit leaves room, warns once, and counts freed memories as freed; system: %s',
  (system, { skip }) => {
    skip(!isLinux || isLimited, 'it needs Linux without ulimit -v');
    return inProcess(SCENARIOS, 'limitAndRecovery', [system]);
  },
);

test.for([
  [24, false],
  [64, true],
])("the program's own memories come first; under ulimit -v of %i GiB, a lock gets one: %s", (args, { skip }) => {
  skip(isLimited, 'ulimit -v is set');
  return inProcess(SCENARIOS, 'underUlimit', args);
});

test('only the first thread that gets no memory warns', () => inProcess(SCENARIOS, 'oneWarningForAllThreads'));
