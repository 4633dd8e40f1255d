/** Some trials of a scenario with one subject, without a lab around them. */
import type { Backend, Params } from '../../src/contract.ts';
import { buildKernels } from '../../src/kernel/build.ts';
import type { FoundScenario, FoundSubject } from '../../src/kernel/registry.ts';
import { OpenCell } from '../../src/lab/harness/cell.ts';

const HANG_MS = 20_000;
const TRIAL_MS = 10;
const MIN_TRIALS = 2;
/** A thread that is scheduled only after a trial has ended does no operation, so such trials are repeated. */
const MAX_TRIALS = 100;

/** @param asked - every parameter of the scenario; tunables have their defaults. */
export async function trialsOf(
  scenario: FoundScenario,
  subject: FoundSubject,
  backend: Backend,
  asked: Params,
): Promise<{ operations: number; violations: string[] }> {
  const tunables = Object.entries(subject.spec.tunables ?? {}).map(([name, tunable]) => [name, tunable.default]);
  const params: Params = { ...asked, ...Object.fromEntries(tunables) };
  const [wasm] = backend === 'js' ? [null] : await buildKernels([{ entry: scenario.path, subject: subject.path }]);
  const kernel = wasm === null ? null : new WebAssembly.Module(wasm);
  const cpus = scenario.spec.roles(params).map(() => null);
  const cell = new OpenCell({ subject, scenario, params, cpus, kernel }, HANG_MS);
  let operations = 0;
  const violations: string[] = [];
  try {
    for (let trial = 0; trial < (operations > 0 ? MIN_TRIALS : MAX_TRIALS); trial++) {
      const threads = await cell.trial(TRIAL_MS);
      operations += threads.reduce((sum, { ops }) => sum + ops, 0);
      violations.push(...scenario.spec.violations(threads, params, subject.spec));
    }
  } finally {
    await cell.close();
  }
  return { operations, violations };
}
