/** `npm run bench:plain`: the labs' headline cases beside long-running programs that share no code with the harness. */
import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Arguments, nameList, seedOf } from '../src/cli/terminal/arguments.ts';
import { runTool } from '../src/cli/terminal/command.ts';
import { EXIT, UsageError } from '../src/cli/terminal/failure.ts';
import { LAUNCHER } from '../src/cli/terminal/launcher.ts';
import { duration } from '../src/io/quantity.ts';
import { table } from '../src/io/table.ts';
import { place } from '../src/machine/placement.ts';
import { readTopology } from '../src/machine/topology.ts';
import { summarize } from '../src/results/values/summary.ts';
import { createRandom } from '../src/stats/random.ts';
import { interleave, pairedRatioText, SEED_FLAG, typicalOf } from './interleave.ts';

interface LabRun {
  readonly lab: string;
  readonly section: string;
  /** Two, or the lab would not slice its trials. */
  readonly subjects: readonly string[];
  /** In bench/plain, in the order of the subjects. */
  readonly programs: readonly string[];
}

const RINGS = ['ring()', 'post-message'];
const RUNS: readonly LabRun[] = [
  { lab: 'ringbuf', section: 'one-at-a-time', subjects: RINGS, programs: ['ring', 'post-message'] },
  { lab: 'ringbuf', section: 'event-loop', subjects: RINGS, programs: ['ring-for-await', 'message-listener'] },
  { lab: 'locks', section: 'choosing', subjects: ['mutex()', 'futex'], programs: ['mutex'] },
  { lab: 'counters', section: 'adding', subjects: ['counter()', 'counter(striped)'], programs: ['counter'] },
  { lab: 'barriers', section: 'own-cpu', subjects: ['barrier()', 'central'], programs: ['barrier'] },
];
const NAMES = [...new Set(RUNS.map(({ lab }) => lab))];
const ROUNDS = 10;

await runTool('bench:plain', 'compare the labs with plain, long-running programs', {
  usage: '[flags]',
  flags: { only: { type: 'list', what: `only these labs: ${NAMES.join(', ')}` }, seed: SEED_FLAG },
  run,
});

async function run(args: Arguments): Promise<number> {
  if (args.words.length > 0) throw new UsageError(`Expected only flags, found '${args.words[0]}': use --only.`);
  const seed = seedOf(args);
  const names = nameList('only', args.text('only') ?? NAMES.join(), NAMES);
  // The programs can pin their threads only on Linux.
  const cpus = process.platform === 'linux' ? place(readTopology(), 'cores', 2).cpus.map(String) : [];
  process.stdout.write(`Seed ${seed}. Time per operation in ${ROUNDS} rounds, about a minute per program.\n`);
  const random = createRandom(seed);
  const rows = [['', 'lab', 'plain', 'lab / plain (95 % CI)']];
  for (const one of RUNS.filter(({ lab }) => names.includes(lab))) {
    const plainNs = (): number[] =>
      one.programs.map((name) => Number(node(join(import.meta.dirname, 'plain', `${name}.ts`), ...cpus)));
    const sides = await interleave([() => labNs(one, cpus), plainNs], ROUNDS, random, async (measure) => measure());
    for (const [at, name] of one.programs.entries()) {
      const [lab, plain] = sides.map((rounds) => rounds.map((times) => times[at]));
      rows.push([name, duration(typicalOf(lab)), duration(typicalOf(plain)), pairedRatioText(lab, plain)]);
    }
  }
  process.stdout.write(`${table(rows, { columns: process.stdout.columns ?? 80 }).join('\n')}\n`);
  return EXIT.done;
}

/** The default preset, with the smallest budget. */
function labNs({ lab, section, subjects }: LabRun, cpus: readonly string[]): number[] {
  using out = mkdtempDisposableSync(join(tmpdir(), 'crosscore-'));
  const flags = `--section ${section} --subjects ${subjects} --backend js --threads 2 --budget 5 --json`;
  const events = node(
    LAUNCHER,
    'lab',
    lab,
    ...flags.split(' '),
    '--pin',
    cpus.length > 0 ? 'cores' : 'none',
    '--out',
    out.path,
  );
  const { record } = events
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .find((event) => 'record' in event);
  return subjects.map((subject) => {
    const ns = summarize(record)[0].rows.find(({ cell }) => cell.subject === subject && cell.threads === 2)?.perOpNs;
    if (!ns) throw new Error(`The lab ${lab} has no result for ${subject} on two threads.`);
    return ns;
  });
}

function node(...args: readonly string[]): string {
  return execFileSync(process.execPath, args, { encoding: 'utf8', stdio: 'pipe', maxBuffer: 2 ** 26 });
}
