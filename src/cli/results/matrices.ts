/** `compare` with a CSV file of core-to-core-latency among its arguments: only the latency matrices are compared. */

import {
  isMatrixFile,
  type Matrix,
  matricesHeadline,
  matricesNote,
  matrixOf,
  readMatrix,
  withDistinctNames,
} from '../../compare/matrices/matrices.ts';
import { Incomparable } from '../../compare/shared/compare-cases.ts';
import { sideAtOneDistance } from '../../compare/shared/runs/common-distance.ts';
import { readSides } from '../../compare/shared/runs/read-sides.ts';
import { printable } from '../../io/text-width.ts';
import { groupsResult } from '../../report/charts/groups-result.ts';
import { rangeTable } from '../../report/charts/published-chart.ts';
import { canCountGroups } from '../../results/text/group-text.ts';
import { inferLevels } from '../../results/values/latency-groups.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { fromCaller } from '../terminal/caller-folder.ts';
import type { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';
import { printNamedRows } from './compare-chart.ts';
import { chosenReferences } from './with-reference.ts';

/** The flags of `compare` that need no trials. */
const SUPPORTED = ['--with', '--out', '--json'];

/** Prints the comparison, and returns its matrices. */
export async function compareMatrices(args: Arguments, output: Output): Promise<Matrix[]> {
  const flag = args.argv
    .map((word) => word.split('=')[0])
    .find((word) => /^--./.test(word) && !SUPPORTED.includes(word));
  if (flag !== undefined) throw new Incomparable(`${flag} needs trials, which a CSV file does not have: leave it out.`);
  const read: Matrix[] = [];
  for (const word of args.words) {
    if (isMatrixFile(fromCaller(word))) read.push(readMatrix(fromCaller(word), word));
    else {
      const { sides, problems } = await readSides([[word, fromCaller(word)]]);
      for (const problem of problems) process.stderr.write(`${printable(problem)}\n`);
      read.push(...sides.map(sideAtOneDistance).map(matrixOf));
    }
  }
  const matrices = withDistinctNames([
    ...read,
    ...chosenReferences(args, new Set(['latency']), new Set())
      .map(sideAtOneDistance)
      .map(matrixOf),
  ]);
  if (args.has('json')) process.stdout.write(`${JSON.stringify(documentOf(matrices))}\n`);
  paragraph(output, matricesHeadline(matrices), 'bold');
  output.line();
  const { head, rows } = rangeTable(matrices);
  printNamedRows(output, [head, ...rows]);
  output.line();
  for (const { name, pairs, topology } of matrices)
    paragraph(output, `${name}: ${groupsResult(pairs, topology).sentence}`);
  output.line();
  paragraph(output, matricesNote(matrices));
  return matrices;
}

function documentOf(matrices: readonly Matrix[]): object {
  const machines = matrices.map(({ pairs, topology, isFirstOfSeveral, ...range }) => ({
    ...range,
    levels: canCountGroups(pairs) ? inferLevels(pairs, topology) : null,
  }));
  return { schema: 'latency-comparison', schemaVersion: '1.0', headline: matricesHeadline(matrices), machines };
}
