/** `npm run machines`: the gallery's machines, the simulated machines that labs can run on, and how far to trust the model. */

import { readNamed } from '../../compare/shared/runs/read-sides.ts';
import { referenceNames, referenceSuite } from '../../compare/shared/runs/reference-runs.ts';
import { commandLine } from '../../io/command-line.ts';
import { counted, listed } from '../../io/counted.ts';
import { duration, twoDigits } from '../../io/quantity.ts';
import { type TableOptions, table } from '../../io/table.ts';
import { discover } from '../../kernel/registry.ts';
import { pairsByDistance, usablePlaces } from '../../machine/distance.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import { agreementOf, factorOf, geometricMean } from '../../simulate/check/agreement.ts';
import { MIN_COUNT } from '../../simulate/check/counts.ts';
import { type CaseError, CLOSE_FACTOR, countErrors, summarizeErrors, timeError } from '../../simulate/check/errors.ts';
import { type ComparedCase, compareGallery, errorTable } from '../../simulate/check/gallery.ts';
import { galleryCases } from '../../simulate/check/gallery-cases.ts';
import { type ComparedCell, comparePublished, PUBLISHED, PUBLISHED_CELLS } from '../../simulate/check/published.ts';
import { PUBLISHED_RATIOS, simulateRatio } from '../../simulate/check/published-ratios.ts';
import { comparableCells, compareRecord, type RecordedCell } from '../../simulate/check/records.ts';
import { presetNames, simulatedMachine } from '../../simulate/machine.ts';
import { transferAt } from '../../simulate/rings.ts';
import { namedMachine } from '../lab/named-machine.ts';
import { describeReferences } from '../results/with-reference.ts';
import type { Arguments, Flags } from '../terminal/arguments.ts';
import { fromCaller } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';

const FLAGS = {
  check: {
    type: 'boolean',
    what: 'compare the model with the gallery’s real machines and published measurements, or with result files',
  },
} as const satisfies Flags;

export default {
  usage: '[NAME] [flags]',
  flags: FLAGS,
  examples: ['xeon-2s', '--check', '--check mine.json reports/locks/*.json'],
  notes: [
    '--check NAME FILE… compares a simulated machine with what labs have measured on the real one.',
    `To run a lab on one: ${commandLine('lab:locks', '--machine xeon-2s')}. docs/reference/simulated.md describes the model.`,
  ],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const [name, ...files] = args.words;
  const output = new Output(false, new AbortController());
  if (args.has('check')) {
    if (name === undefined) {
      await checkGallery(output);
      await checkPublished(output);
      await checkRatios(output);
    } else await checkRecords(output, name, files);
  } else {
    if (files.length > 0) throw new UsageError(`Expected one machine, found '${files[0]}' after ${name}: drop one.`);
    if (name === undefined) list(output);
    else show(output, name);
  }
  await output.flush();
  return EXIT.done;
}

function list(output: Output): void {
  listSimulated(output);
  output.line();
  listReferences(output);
}

function listReferences(output: Output): void {
  const suites = referenceNames()
    .map((name) => ({ name, runs: referenceSuite(name) }))
    .filter(({ runs }) => runs.length > 0);
  const descriptions = describeReferences(suites.map(({ runs }) => runs[0]));
  const rows = suites.map(({ name }, at) => [name, descriptions[at]]);
  paragraph(output, 'Machines with recorded runs', 'bold');
  printTable(output, rows, { wrapLast: true });
  output.line();
  paragraph(output, `Compare your run with one: ${commandLine('compare', 'FILE --with NAME')}.`);
  paragraph(output, 'To add your machine, see “Contribute a run” in CONTRIBUTING.md.');
}

function listSimulated(output: Output): void {
  const rows = presetNames().map((name) => [name, simulatedMachine(name).profile.title]);
  paragraph(output, 'Simulated machines', 'bold');
  printTable(output, rows, { wrapLast: true });
  output.line();
  paragraph(
    output,
    `Show one: ${commandLine('machines', 'NAME')}. Use it: ${commandLine('lab:locks', '--machine NAME')}.`,
  );
}

function show(output: Output, name: string): void {
  const { profile, topology } = namedMachine(name);
  const { transfer, atomic, memory } = profile.costs;
  paragraph(output, profile.title, 'bold');
  output.line(`  ${profile.topology}`);
  for (const [kind, { cpus, speed }] of Object.entries(profile.kinds ?? {}))
    output.line(`  ${kind}-cores: CPUs ${cpus}, speed ${speed}`);
  if (topology.cpus.some(({ smtRank }) => smtRank > 0))
    output.line(`  both hardware threads of a core in use: speed ${profile.smtSpeed} each`);
  output.line();
  const handoffs = pairsByDistance(usablePlaces(topology)).map(({ distance }): [string, number] => [
    `handoff, ${distance}`,
    transferAt(transfer, distance).modified,
  ]);
  const rows: [string, number][] = [
    ['atomic operation on an own line', atomic],
    ...handoffs,
    ['memory', memory.near],
    ...(topology.numa.length < 2 ? [] : [['memory of another node', memory.far] as [string, number]]),
  ];
  printTable(
    output,
    rows.map(([what, ns]) => [what, duration(ns)]),
  );
  output.line();
  for (const source of profile.sources) paragraph(output, `Source: ${source}.`);
}

async function checkGallery(output: Output): Promise<void> {
  const measured = galleryCases();
  const cases: ComparedCase[] = [];
  for await (const compared of compareGallery(await discover(), measured)) {
    output.progress.step(cases.length, measured.length, `${compared.host}: ${compared.subject}`);
    cases.push(compared);
  }
  output.progress.end();
  const hosts = listed([...new Set(cases.map(({ host }) => host))]);
  paragraph(output, `Two contending threads on ${hosts}, by benchmark loop`, 'bold');
  printTable(output, errorTable(cases), { wrapLast: true });
  output.line();
}

async function checkPublished(output: Output): Promise<void> {
  const cells: ComparedCell[] = [];
  for await (const cell of comparePublished(await discover())) {
    output.progress.step(cells.length, PUBLISHED_CELLS, `${cell.host}: ${cell.way}`);
    cells.push(cell);
  }
  output.progress.end();
  paragraph(output, 'Simulated / published, ns per acquisition, without work', 'bold');
  const idle = Map.groupBy(
    cells.filter(({ insideNs, outsideNs }) => insideNs + outsideNs === 0),
    ({ host, way }) => `${host} ${way}`,
  );
  const rows = [...idle].map(([row, own]) => [
    row,
    ...own
      .filter(({ threads }, at) => [1, 8, 32].includes(threads) || at === own.length - 1)
      .map(
        ({ threads, simulatedNs, publishedNs }) => `${threads}: ${simulatedNs.toFixed(0)}/${publishedNs.toFixed(0)}`,
      ),
  ]);
  printTable(output, rows, { align: 'left', columns: Number.POSITIVE_INFINITY }); // no figure is cut
  output.line();
  const work = Map.groupBy(cells, ({ insideNs, outsideNs }) => `${insideNs} ns inside, ${outsideNs} ns outside`);
  const agreements = [...work, ['all', cells] as const].map(([what, own]) => {
    const { factor, pairs, inOrder, cells: count } = agreementOf(own);
    return [what, String(count), `cells, factor ${factor.toFixed(2)}, ${inOrder} of ${pairs} in order`];
  });
  printTable(output, agreements, { wrapLast: true });
  output.line();
  paragraph(
    output,
    'Factor: how far the two figures are apart, geometric mean. In order: of pairs of algorithms that differ by more than 20 %.',
  );
  paragraph(output, `Published: ${PUBLISHED.source}.`);
}

async function checkRatios(output: Output): Promise<void> {
  const registry = await discover();
  const rows: string[][] = [];
  const factors: number[] = [];
  for (const ratio of PUBLISHED_RATIOS) {
    const { what, machine, published } = ratio;
    output.progress.step(rows.length, PUBLISHED_RATIOS.length, what);
    const simulated = await simulateRatio(registry, ratio);
    rows.push([what, machine, `${simulated.toFixed(2)}/${published.toFixed(2)}`]);
    factors.push(factorOf(simulated, published));
  }
  output.progress.end();
  output.line();
  paragraph(output, 'Simulated / published, ratios across sockets', 'bold');
  printTable(output, rows);
  output.line();
  const [typical, largest] = [geometricMean(factors), Math.max(...factors)].map((factor) => factor.toFixed(2));
  paragraph(
    output,
    `Factor ${typical}, at most ${largest}. docs/reference/simulated.md has the sources and their workloads.`,
  );
}

async function checkRecords(output: Output, name: string, files: readonly string[]): Promise<void> {
  const machine = namedMachine(name);
  if (files.length === 0) throw new UsageError(`Name the result files of that machine after ${name}.`);
  const records = files.flatMap((file) => readNamed(fromCaller(file), file).map(({ record }) => record));
  const registry = await discover();
  const cells: RecordedCell[] = [];
  const total = records.reduce((sum, record) => sum + comparableCells(record).length, 0);
  for (const record of records)
    for await (const cell of compareRecord(registry, machine, record)) {
      cells.push(cell);
      output.progress.step(cells.length, total, cell.id);
    }
  output.progress.end();
  if (cells.length === 0)
    throw new UsageError(
      'These results have no measured case that can be simulated. Name results from real hardware with WebAssembly cases.',
    );
  const labs = Map.groupBy(cells, ({ lab, threads }) => `${lab}, ${counted(threads, 'thread')}`);
  const [overall] = errorRows('all', cells.map(timeError), duration);
  const counts = [
    ...errorRows('handoffs', countErrors(cells, 'handoffs'), twoDigits),
    ...errorRows('failed attempts', countErrors(cells, 'failedAttempts'), twoDigits),
  ];
  const times = [...labs].flatMap(([what, own]) => errorRows(what, own.map(timeError), duration));
  printTable(output, [...times, overall, ...counts], { wrapLast: true });
  output.line();
  paragraph(output, 'Factor: how far simulated and measured time per operation are apart, geometric mean.');
  if (counts.length > 0)
    paragraph(
      output,
      `Handoffs and failed attempts are compared likewise, where either count reaches ${MIN_COUNT} per operation.`,
    );
  const simulated = records.filter(isSimulated).length;
  if (simulated > 0) paragraph(output, `Left out: ${counted(simulated, 'simulated run')}.`);
}

/** Returns a row with the mean error and one with the worst case, or no rows without cases. */
function errorRows(what: string, errors: readonly CaseError[], format: (value: number) => string): string[][] {
  if (errors.length === 0) return [];
  const { factor, closeCases, furthest: worst } = summarizeErrors(errors);
  return [
    [what, String(errors.length), `cells, factor ${factor.toFixed(2)}, ${closeCases} within ${CLOSE_FACTOR}`],
    ['', '', `furthest: ${worst.subject}, ${format(worst.simulated)} simulated, ${format(worst.measured)} measured`],
  ];
}

function printTable(output: Output, rows: readonly (readonly string[])[], options: TableOptions = {}): void {
  for (const line of table(rows, { columns: output.columns, indent: 2, ...options })) output.line(line);
}
