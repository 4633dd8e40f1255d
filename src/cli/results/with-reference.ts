/** `compare --with`, and what `compare` offers to someone with one machine. */

import { distinctCpuNames } from '../../compare/shared/runs/machine-identity.ts';
import type { LoadedRun, Side } from '../../compare/shared/runs/read-sides.ts';
import { referenceNames, referenceSide } from '../../compare/shared/runs/reference-runs.ts';
import { commandLine } from '../../io/command-line.ts';
import { listed } from '../../io/counted.ts';
import { shellWord } from '../../io/shell-word.ts';
import { printable } from '../../io/text-width.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import { cpuCountText } from '../../results/text/cpu-count.ts';
import { bestMatrix } from '../../results/values/best-matrix.ts';
import { PUBLISHED_NOTE, rangeOf, standingText } from '../../results/values/published-latencies.ts';
import { type Arguments, nameList } from '../terminal/arguments.ts';
import { UsageError } from '../terminal/failure.ts';
import { paragraph, type TextOutput } from '../terminal/output-text.ts';

/** @param effort - only the labs whose runs all have this preset. */
export function labsOf(sides: readonly Side[], effort?: string): Set<string> {
  const records = sides.flatMap(({ runs }) => runs.map(({ record }) => record));
  const others = records.filter(({ config }) => effort !== undefined && config.effort !== effort);
  return new Set(records.map(({ lab }) => lab.name)).difference(new Set(others.map(({ lab }) => lab.name)));
}

/** The reference machines that `--with` names, with their runs of these labs. @throws UsageError */
export function chosenReferences(args: Arguments, labs: ReadonlySet<string>, quickLabs: ReadonlySet<string>): Side[] {
  const typed = args.text('with');
  if (typed === undefined) return [];
  return nameList('with', typed, referenceNames()).map((name) => {
    const side = referenceSide(name, labs, quickLabs);
    if (side) return side;
    throw new UsageError(
      `The reference machine ${name} has no run of ${listed([...labs])}: choose another for --with.`,
    );
  });
}

/** Returns each machine's CPU, its number of CPUs, and whether it was measured. @param runs - one of each machine. */
export function describeReferences(runs: readonly LoadedRun[]): string[] {
  const cpuNames = distinctCpuNames(runs.map(({ record }) => record.machine));
  return runs.map(({ record }, at) => {
    const { machine } = record;
    // The name of a simulated CPU says that it is simulated.
    if (isSimulated(record)) return `${cpuNames[at]}, ${cpuCountText(machine)}`;
    return `${cpuNames[at]}, ${cpuCountText(machine, machine.os.virt === null ? 'CPU' : 'virtual CPU')}, measured`;
  });
}

/** Prints a command for each reference machine that has run one of the side's labs. */
export function offerReferences(output: TextOutput, side: Side): void {
  const labs = labsOf([side]);
  const own = new Set(side.runs.map(({ record }) => record.runId));
  const offered = referenceNames()
    .flatMap((name) => referenceSide(name, labs) ?? [])
    .filter(({ runs }) => !runs.some(({ record }) => own.has(record.runId)));
  const pairs = bestMatrix(side.runs.flatMap(({ record }) => record.cells));
  if (pairs.length > 0) {
    paragraph(output, `This machine ${standingText(rangeOf('', pairs))} ${PUBLISHED_NOTE}`);
    output.line();
  }
  if (offered.length === 0) return;
  paragraph(output, 'To compare with a reference machine that comes with crosscore, run one of these:', 'bold');
  const descriptions = describeReferences(offered.map(({ runs }) => runs[0]));
  for (const [at, reference] of offered.entries()) {
    output.line();
    paragraph(output, `${descriptions[at]}: ${[...labsOf([reference])].join(', ')}`);
    output.line(printable(`  ${commandLine('compare', `${shellWord(side.from)} --with ${reference.from}`)}`));
  }
  output.line();
}
