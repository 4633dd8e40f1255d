/** `npm run doctor`: finds what disturbs measurements on this machine. Takes a few seconds and changes nothing. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { commandLine } from '../../io/command-line.ts';
import { IS_BUILT, PROJECT } from '../../io/paths.mjs';
import { discover } from '../../kernel/registry.ts';
import { findLabs } from '../../lab/find.ts';
import { thisMachine } from '../../lab/measure/host.ts';
import { liveLimits } from '../../lab/plan/choice.ts';
import { memoryNeeds } from '../../lab/plan/memory-need.ts';
import { diagnose } from '../../machine/doctor/diagnosis.ts';
import type { MemoryNeeds } from '../../machine/doctor/examination.ts';
import { lookAtMachine } from '../../machine/doctor/look.ts';
import { maxParkedWorkers } from '../../machine/threads/worker-memory.ts';
import type { Arguments, Flags } from '../terminal/arguments.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { renderDiagnosis } from './doctor-print.ts';

const FLAGS = {
  json: { type: 'boolean', what: 'print findings and counts as JSON' },
} as const satisfies Flags;

export default {
  usage: '[flags]',
  flags: FLAGS,
  examples: ['--json'],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  if (args.words.length > 0)
    throw new UsageError(
      `Expected flags only, found '${args.words[0]}': write ${commandLine('doctor')}, or ${commandLine('doctor', '--json')}.`,
    );
  const output = new Output(false, new AbortController());
  const diagnosis = diagnose(await lookAtMachine(pinnedNode(), await needsHere()));
  output.line(
    args.has('json') ? JSON.stringify(diagnosis, null, 2) : renderDiagnosis(diagnosis, output.columns).trimEnd(),
  );
  return EXIT.done;
}

/** `null`: a lab or an algorithm does not load, which must not keep the doctor from its other checks. */
async function needsHere(): Promise<MemoryNeeds | null> {
  try {
    const host = thisMachine();
    const limits = { ...liveLimits(), l3MB: host.describe().topology.l3MB, maxParked: maxParkedWorkers() };
    const labs = await findLabs(() => {}); // a lab that cannot be loaded needs no memory
    return memoryNeeds([...labs.values()], await discover(), host.topology, limits);
  } catch {
    return null;
  }
}

/** The version of Node in package.json, which a checkout's scripts use. The installed package uses the caller's. */
function pinnedNode(): string | null {
  if (IS_BUILT) return null;
  const manifest = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8'));
  return manifest.devDependencies?.node ?? null;
}
