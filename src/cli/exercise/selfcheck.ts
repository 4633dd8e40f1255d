import { availableParallelism } from 'node:os';
import { basename } from 'node:path';
import { selfcheckAll } from '../../course/selfcheck-all.ts';
import { EXIT } from '../terminal/failure.ts';
import type { Output } from '../terminal/output.ts';
import { paint, paragraph } from '../terminal/output-text.ts';

/** @param folders - of the exercises. @returns the exit code. */
export async function selfcheckExercises(output: Output, folders: readonly string[]): Promise<number> {
  let failed = 0;
  await selfcheckAll(folders, availableParallelism(), (folder, complaints) => {
    const isProven = complaints.length === 0;
    if (!isProven) failed++;
    output.line(`${isProven ? paint(output, 'green', 'ok  ') : paint(output, 'red', 'FAIL')} ${basename(folder)}`);
    for (const complaint of complaints) paragraph(output, complaint);
  });
  output.line();
  output.line(`${folders.length - failed} proven, ${failed} failed.`);
  return failed === 0 ? EXIT.done : EXIT.incorrect;
}
