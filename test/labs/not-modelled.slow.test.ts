/** A simulated run concludes nothing about something that the model lacks. */

import { describe, expect, test } from 'vitest';
import pinning from '../../labs/pinning/lab.ts';
import { questionsOf } from '../../src/course/predict/find.ts';
import { formOf } from '../../src/course/predict/form.ts';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { invent, recordOf, subjects } from './invented-runs.ts';

/** The same figures twice: from a real machine, and as a simulated one records them. */
function runsOf(lab: LabSpec): { real: LabResult; simulated: LabResult } {
  const machine = { packages: 2, coresPerL3: 2, threadsPerCore: 1 };
  const real = recordOf(invent(lab, machine), () => ({ ns: 5000 }));
  const inWasm = recordOf(invent(lab, machine, 'default', ['wasm']), () => ({ ns: 5000 }));
  const cells = inWasm.cells.map((cell) => ({ ...cell, simulated: true as const }));
  const concluded = (record: LabResult) => ({ ...record, ...conclude(lab, record, subjects) });
  return { real: concluded(real), simulated: concluded({ ...inWasm, cells }) };
}

describe('unpinned threads that never move', () => {
  const { real, simulated } = runsOf(pinning);

  test('give no answer about pinning', () => {
    const unpinnedValues = ({ overview }: LabResult) => {
      const { heads, rows } = overview!.tables[0];
      return rows.flatMap(({ values }) => values[heads.indexOf('unpinned')] ?? []).join();
    };
    expect(unpinnedValues(real)).toMatch(/\d/);
    expect(unpinnedValues(simulated)).not.toMatch(/\d/);
    expect(simulated.headline).not.toMatch(/unpinned|Pinning/);
  });

  test('mark no prediction', async () => {
    const asked = (await questionsOf('pinning')).rounds.flatMap((round) => round.asked);
    const mark = formOf(asked[asked.length - 1].prediction).read('none');
    expect(mark?.(new Findings(real, subjects)).verdict).toBe('right');
    expect(mark?.(new Findings(simulated, subjects))).toMatchObject({
      verdict: 'not modelled',
      notModelled: 'thread migration',
    });
  });
});
