/** A simulated run neither confirms nor refutes a claim about something that the model lacks. */

import { describe, expect, test } from 'vitest';
import { printResult } from '../../src/cli/lab/print.ts';
import type { Output } from '../../src/cli/terminal/output.ts';
import { questionsOf } from '../../src/course/predict/find.ts';
import { formOf } from '../../src/course/predict/form.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { renderPage } from '../../src/report/page/page.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { atOneDistance } from '../../src/results/values/distances.ts';
import { subjects } from './invented-runs.ts';
import { claimOf, runsOf } from './twin-runs.ts';

describe('unpinned threads that never move', () => {
  const { real, simulated } = runsOf('pinning');

  test('refute the claim that they do on a real machine, and not on a simulated one', () => {
    expect(claimOf(real, 'threads-move')?.verdict).toBe('did not hold');
    expect(real.claims.filter(({ notModelled }) => notModelled)).toEqual([]);
    // Readers of version 1.1 show `verdict` and `needs`.
    expect(claimOf(atOneDistance(readResult(JSON.stringify(simulated))), 'threads-move')).toMatchObject({
      verdict: 'undecided',
      needs: 'a real machine',
      notModelled: 'thread migration',
      figures: [],
      sentence: 'The simulator does not model thread migration.',
    });
    expect(claimOf(simulated, 'parking-survives')?.figures).toHaveLength(1);
  });

  test('give no answer about pinning', () => {
    const unpinnedValues = ({ overview }: LabResult) => {
      const { heads, rows } = overview!.tables[0];
      return rows.flatMap(({ values }) => values[heads.indexOf('unpinned')] ?? []).join();
    };
    expect(unpinnedValues(real)).toMatch(/\d/);
    expect(unpinnedValues(simulated)).not.toMatch(/\d/);
    expect(simulated.headline).not.toContain('pinned');
  });

  test('are shown as not modelled on the page', async () => {
    const page = await renderPage(simulated, { fileName: 'run.json', sha256: '' });
    expect(page).toContain('not modelled</span> <b>Unpinned threads migrate between CPUs when they outnumber them.<');
    expect(page).toContain('</b> The simulator does not model thread migration');
  });

  test('are counted apart in the terminal', () => {
    const lines: string[] = [];
    const output = { columns: 200, colour: false, line: (text = '') => void lines.push(text) } as unknown as Output;
    printResult(output, simulated, { isWhole: true, tables: [] }, {});
    expect(lines.join('\n')).toMatch(/^Hypotheses: .*, 1 not modelled$/m);
    expect(lines).toContain(
      '  ?  Unpinned threads migrate between CPUs when they outnumber them: The simulator does not model thread migration.',
    );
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
