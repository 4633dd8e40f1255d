import { conclude } from '../../src/lab/conclude/conclude.ts';
import { findLabs } from '../../src/lab/find.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { invent, recordOf, subjects } from './invented-runs.ts';

export const labs = await findLabs();

/** The same figures twice: from a real machine, and as a simulated one records them. */
export function runsOf(name: string): { real: LabResult; simulated: LabResult } {
  const lab = labs.get(name) as LabSpec;
  const machine = { packages: 2, coresPerL3: 2, threadsPerCore: 1 };
  const real = recordOf(invent(lab, machine), () => ({ ns: 5000 }));
  const inWasm = recordOf(invent(lab, machine, 'default', ['wasm']), () => ({ ns: 5000 }));
  const cells = inWasm.cells.map((cell) => ({ ...cell, simulated: true as const }));
  const concluded = (record: LabResult) => ({ ...record, ...conclude(lab, record, subjects) });
  return { real: concluded(real), simulated: concluded({ ...inWasm, cells }) };
}

export const claimOf = ({ claims }: LabResult, id: string) => claims.find((claim) => claim.id === id);
