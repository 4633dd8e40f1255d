import type { Findings } from '../../src/lab.ts';

/** The latest major version whose machine code was inspected: `lock cmpxchg` in both backends. */
const LAST_INSPECTED_V8 = 14;

/** Says what an atomic add is, if the run has simulated one, or measured one on a CPU and a version of V8 for which that is known. */
export function atomicAddNote({ record: { machine, cells } }: Findings): string | undefined {
  const add = cells.find(({ subject }) => subject === 'fetch-add');
  if (add?.simulated)
    return 'The simulated fetch-add is one instruction, as in C++. On x86-64, V8 compiles it to a CAS loop.';
  const isX86 = /Intel|AMD/.test(machine.cpu.vendor ?? machine.cpu.model ?? '');
  const isInspected = Number.parseInt(machine.runtime.v8, 10) <= LAST_INSPECTED_V8;
  if (!add || !isX86 || !isInspected) return undefined;
  return 'On x86-64, V8 compiles fetch-add to a CAS loop with uncounted retries.';
}
