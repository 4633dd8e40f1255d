import type { Findings } from '../../src/lab.ts';

/** The latest major version whose machine code was inspected: `lock cmpxchg` in both backends. */
const LAST_INSPECTED_V8 = 14;

/** Says what an atomic add is, if the run has measured one on a CPU and a version of V8 for which that is known. */
export function atomicAddNote({ record: { machine, cells } }: Findings): string | undefined {
  const isMeasured = cells.some(({ subject, simulated }) => subject === 'fetch-add' && !simulated);
  const isX86 = /Intel|AMD/.test(machine.cpu.vendor ?? machine.cpu.model ?? '');
  const isInspected = Number.parseInt(machine.runtime.v8, 10) <= LAST_INSPECTED_V8;
  if (!isMeasured || !isX86 || !isInspected) return undefined;
  return 'On x86-64, V8 compiles fetch-add to a CAS loop with uncounted retries.';
}
