/** `npm run fleet -- slurm|ssh …`: a lab or the suite on many machines, started by an engine that they already have. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { MachineEnd } from '../../compare/fleet/machine-end.ts';
import { type Measurement, machineScript, scriptPath } from '../../compare/fleet/machine-script.ts';
import { hasMemoryVariable } from '../../compare/fleet/slurm.ts';
import { commandLine } from '../../io/command-line.ts';
import { shellWord } from '../../io/shell-word.ts';
import { printable } from '../../io/text-width.ts';
import { writeWhole } from '../../io/write.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { knownName } from '../terminal/arguments.ts';
import { toCaller } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { LAUNCHER } from '../terminal/launcher.ts';
import { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';
import { ENGINES, type Engine } from './fleet-engines.ts';
import { FLAGS, readMeasurement } from './fleet-request.ts';

export default {
  usage: 'slurm|ssh [HOSTS.txt] --lab NAME|--suite [flags]',
  flags: FLAGS,
  examples: [
    "slurm --lab ringbuf --nodes 'n[1-4]' --submit",
    'ssh hosts.txt --lab locks --quick --submit',
    'ssh hosts.txt --suite --submit',
  ],
  notes: [
    'Every machine needs crosscore at the same path, or at --checkout. With --submit, ssh needs no shared folder. sbatch also reads SBATCH_PARTITION, SBATCH_ACCOUNT, SBATCH_TIMELIMIT and SBATCH_MEM_PER_CPU.',
  ],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const [name] = args.words;
  if (name === undefined)
    throw new UsageError(`Expected slurm or ssh, found neither: see ${commandLine('fleet', '--help')}.`);
  const engineFor = ENGINES.get(knownName('engine', name, [...ENGINES.keys()]))!;
  const measurement = await readMeasurement(args);
  const engine = engineFor(measurement, args);
  writeWhole(scriptPath(measurement), machineScript(measurement, !hasMemoryVariable()));
  const stop = new AbortController();
  const output = new Output(false, stop);
  output.line(`Script: ${toCaller(scriptPath(measurement))}`);
  for (const command of engine.commands) output.line(`Start:  ${command}`);
  output.line(`Then:   ${commandLine('collect', shellWord(toCaller(join(measurement.out, measurement.lab))))}`);
  if (args.has('submit')) return start(measurement, engine, output, stop.signal);
  paragraph(output, 'Nothing has been started. --submit does all of it, and over ssh it needs no shared folder.');
  return EXIT.done;
}

/** Starts the fleet, says how each machine ended, and collects what they have measured. */
async function start({ out, lab }: Measurement, engine: Engine, output: Output, signal: AbortSignal): Promise<number> {
  let problems = 0;
  const onEnd = ({ machine, problem }: MachineEnd) => {
    if (problem === null) return output.line(`${machine} has finished.`);
    problems++;
    process.stderr.write(`${printable(problem)}\n`);
  };
  try {
    const say = (text: string) => paragraph(output, printable(text));
    await output.interruptible(() => engine.start({ say, onEnd }, signal), engine.kept);
  } catch (error) {
    const { code, path } = error as NodeJS.ErrnoException;
    if (code !== 'ENOENT') throw error;
    throw new UsageError(`This machine does not have ${path}. Install it, or start the script where it is.`);
  }
  let collectCode: number | null = EXIT.done;
  if (readdirSync(join(out, lab)).some((name) => name.endsWith('.json'))) {
    const collect = [LAUNCHER, 'collect', join(out, lab), '--out', out];
    [collectCode] = await once(spawn(process.execPath, collect, { stdio: 'inherit' }), 'close');
  }
  if (signal.aborted) return EXIT.interrupted;
  return problems > 0 ? EXIT.incorrect : (collectCode ?? EXIT.interrupted);
}
