/** `npm run selfcheck:stats`: how far verdicts between runs can be trusted, on synthetic noise and on recorded runs. */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { matchVersions } from '../../compare/shared/cases/match-cells.ts';
import { placesOf, planCosts } from '../../compare/shared/cases/plan-tables.ts';
import { costsWithControls } from '../../compare/shared/cases/samples.ts';
import { sidesAtCommonDistance } from '../../compare/shared/runs/common-distance.ts';
import { readSides } from '../../compare/shared/runs/read-sides.ts';
import { NOISE_MODELS, recordSides } from '../../compare/versions/noise-models.ts';
import { checkGates, checkVerdicts, type EqualSides, GATE_CASES, PLANTED } from '../../compare/versions/selfcheck.ts';
import { checkSeries, SERIES_PLANTED } from '../../compare/versions/selfcheck-series.ts';
import { counted } from '../../io/counted.ts';
import { percent } from '../../io/quantity.ts';
import { table } from '../../io/table.ts';
import { ASSUMED_FLOOR } from '../../results/caveats/noise-floor.ts';
import { EXCLUDED_SLOWDOWN, FEWEST_RUNS } from '../../stats/judge-runs.ts';
import { createRandom } from '../../stats/random.ts';
import { MIN_SERIES_RUNS } from '../../stats/series-ratio.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { type Flags, seedOf } from '../terminal/arguments.ts';
import { fromCaller } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { LAUNCHER } from '../terminal/launcher.ts';
import { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';

const COMPARISONS = 10_000;

const FLAGS = {
  lab: {
    type: 'string',
    what: `also measure this lab on this machine, in two series of ${FEWEST_RUNS} quick runs (about 3 minutes)`,
  },
  seed: { type: 'string', what: 'seed of the synthetic noise (default: random)' },
} as const satisfies Flags;

export default {
  usage: '[A B] [flags]',
  flags: FLAGS,
  examples: ['--lab ringbuf'],
  notes: [`A and B are folders with ${FEWEST_RUNS} runs or more of identical code: their noise is judged as well.`],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const { words } = args;
  if (words.length !== 0 && words.length !== 2)
    throw new UsageError(`Expected two folders with runs of identical code, found ${words.length}.`);
  const seed = seedOf(args);
  const output = new Output(false, new AbortController());
  const lab = args.text('lab');
  const live = lab === undefined ? [] : await measured(lab);
  const recorded = words.length === 0 ? [] : await recordedPairs(words);
  paragraph(
    output,
    `${counted(COMPARISONS, 'comparison')} of ${FEWEST_RUNS} with ${FEWEST_RUNS} runs for each kind of noise, with identical code and with a difference of ${percent(PLANTED - 1)}; noise floor ${percent(ASSUMED_FLOOR)}, seed ${seed}.`,
  );
  output.line();
  const trust = [['noise', 'comparisons', 'false', 'found', 'wrong sign', 'inconclusive']];
  const gates: string[][] = [];
  const check = (name: string, pairs: readonly EqualSides[]) => {
    trust.push(trustRow(name, pairs));
    gates.push(gateRow(name, pairs));
  };
  for (const model of NOISE_MODELS) {
    const random = createRandom(seed);
    const pairs = Array.from({ length: COMPARISONS }, () => recordSides(model, FEWEST_RUNS, random));
    check(model.name, pairs);
  }
  if (live.length > 0) check('this machine', live);
  if (recorded.length > 0) check('recorded', recorded);
  for (const line of table(trust)) output.line(line);
  output.line();
  const slow = `${EXCLUDED_SLOWDOWN}x`;
  paragraph(
    output,
    `The same in regression gates of ${GATE_CASES} cases, with identical code and with a ${slow} slowdown of each case in turn.`,
  );
  output.line();
  const head = ['noise', 'gates', 'false alarm', 'inconclusive', `${slow} found`, `${slow} passed`];
  for (const line of table([head, ...gates])) output.line(line);
  output.line();
  printSeries(output, seed);
  for (const { name, what } of NOISE_MODELS) paragraph(output, `${name}: ${what}`);
  return EXIT.done;
}

function printSeries(output: Output, seed: number): void {
  paragraph(
    output,
    `Two rows of a lab in a series of ${MIN_SERIES_RUNS} runs, with identical code and with a difference of ${SERIES_PLANTED}x.`,
  );
  output.line();
  const rows = NOISE_MODELS.map((model) => {
    const { falseVerdicts, found } = checkSeries(model, COMPARISONS, ASSUMED_FLOOR, createRandom(seed));
    return [model.name, String(COMPARISONS), shareText(falseVerdicts), shareText(found)];
  });
  for (const line of table([['noise', 'series', 'false', 'found'], ...rows])) output.line(line);
  output.line();
}

/** Two series of a lab, one after the other, as before and after a change. */
async function measured(lab: string): Promise<EqualSides[]> {
  const folder = mkdtempSync(join(tmpdir(), 'crosscore-selfcheck-'));
  try {
    const sides = ['a', 'b'].map((name) => join(folder, name));
    for (const side of sides) {
      const flags = [lab, '--quick', '--runs', String(FEWEST_RUNS), '--out', side];
      const call = [LAUNCHER, 'lab', ...flags];
      const { status } = spawnSync(process.execPath, call, { stdio: ['ignore', 'ignore', 'inherit'] });
      if (status !== EXIT.done) throw new UsageError(`Expected runs of the lab ${lab}, but it ended with ${status}.`);
    }
    return await recordedPairs(sides);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Each cell that both sides have. */
async function recordedPairs(words: readonly string[]): Promise<EqualSides[]> {
  const { sides } = await readSides(words.map((word) => [word, fromCaller(word)] as const));
  if (sides.length !== 2)
    throw new UsageError(`Expected runs of one machine in each folder, found ${sides.length} sides.`);
  const tables = planCosts(placesOf(matchVersions(sidesAtCommonDistance(sides))), costsWithControls);
  return tables
    .flatMap(({ rows }) => rows.map(({ samples: [a, b] }) => [a.runs, b.runs] as const))
    .filter(([a, b]) => a.length > 0 && b.length > 0);
}

function trustRow(name: string, pairs: readonly EqualSides[]): string[] {
  const { comparisons, falseVerdicts, found, wrongSign, inconclusive } = checkVerdicts(pairs, ASSUMED_FLOOR);
  return [name, String(comparisons), ...[falseVerdicts, found, wrongSign, inconclusive].map(shareText)];
}

function gateRow(name: string, pairs: readonly EqualSides[]): string[] {
  const { gates, falseAlarms, undecided, found, missed } = checkGates(pairs, ASSUMED_FLOOR);
  return [name, String(gates), ...[falseAlarms, undecided, found, missed].map(shareText)];
}

/** With a decimal also near 100 %. */
function shareText(share: number): string {
  return `${(100 * share).toFixed(1)} %`;
}
