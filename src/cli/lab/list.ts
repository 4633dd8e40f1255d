/** `npm run lab` without a name: the labs with their questions, the main ones first. */
import { commandLine } from '../../io/command-line.ts';
import { table } from '../../io/table.ts';
import { FUNCTION_LAB } from '../../lab/function/lab.ts';
import { MAIN_LABS } from '../../lab/main-labs.ts';
import type { LabSpec } from '../../lab/spec.ts';
import { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';

export function listLabs(labs: ReadonlyMap<string, LabSpec>): void {
  const output = new Output(false, new AbortController());
  const main = MAIN_LABS.flatMap((name) => labs.get(name) ?? []);
  const others = [...labs.values(), FUNCTION_LAB].filter(({ name }) => !MAIN_LABS.includes(name));
  const columns = process.stdout.isTTY ? output.columns : Number.POSITIVE_INFINITY; // in a pipe, one line for each lab
  for (const [heading, group] of Object.entries({ 'Main labs:': main, 'Other labs:': others })) {
    const rows = group.map(({ name, question }) => [commandLine(`lab:${name}`), question]);
    paragraph(output, heading, 'bold');
    for (const line of table(rows, { columns, indent: 2, wrapLast: true })) output.line(line);
    output.line();
  }
  paragraph(output, `Parameters and examples of a lab: ${commandLine('lab', 'LAB --help')}`);
  paragraph(output, `Flags that all labs share: ${commandLine('lab', '--help')}`);
}
