import { describe, test } from 'vitest';
import { inProcess } from './in-process.ts';

const SCENARIOS = new URL('./memory/address-scenarios.ts', import.meta.url);
const timeout = 300_000;

const lacking = process.arch === 'x64' ? '' : ' (skipped: the address space may be too small)';

describe.skipIf(lacking !== '')(`a large program${lacking}`, { timeout }, () => {
  test.for(['this', '39 bits', 'no /proc'])('has a compiled channel for each request; system: %s', (system) =>
    inProcess(SCENARIOS, 'channelPerRequest', [system], timeout),
  );

  test('has a compiled mutex in each of 128 workers', () => inProcess(SCENARIOS, 'mutexPerWorker', [], timeout));

  test('frees the memory of 300,000 mutexes of which 300 survive', () =>
    inProcess(SCENARIOS, 'fewSurvivors', [], timeout));
});
