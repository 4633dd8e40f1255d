/** Fills the tables of an exercise by running the learner's program and those that ship beside it. */
import { sampleOtherLoad } from '../machine/environment/other-load.ts';
import { busyWarning, LOAD_WINDOW_MS } from './busy-machine.ts';
import type { FilledTable, Submission, Table } from './exercise.ts';

/** @throws TypeError if a row does not have a string for each column. */
export async function fillTable(table: Table, submission: Submission): Promise<FilledTable> {
  const { title, head, isTimed } = table;
  const sampleLoad = async (): Promise<number> => (isTimed && (await sampleOtherLoad(undefined, LOAD_WINDOW_MS))) || 0;
  const loadBefore = await sampleLoad();
  const rows = await table.rows(submission);
  const wrong = rows.find((row) => row.length !== head.length || row.some((cell) => typeof cell !== 'string'));
  if (wrong)
    throw new TypeError(`Expected ${head.length} strings in each row of '${title}', found ${JSON.stringify(wrong)}.`);
  const warning = busyWarning(Math.round(100 * Math.max(loadBefore, await sampleLoad())));
  return { title, head, rows, ...(warning && { warning }) };
}
