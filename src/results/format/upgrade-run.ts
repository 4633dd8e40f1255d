/**
 * Gives a run that was read from a file the fields that its version did not store. Only these steps know the history of the
 * format, so a field that `RunFields` requires may be absent until its step has run.
 */

import { armName } from '../../machine/environment/arm-names.ts';
import { isSimulated } from '../caveats/model-error.ts';
import { isTightCasLoop } from '../caveats/unmodelled-algorithms.ts';
import { fastestControl } from '../values/pause-time.ts';
import type { RunFields } from './schema.ts';
import { upgradeCases } from './upgrade-cases.ts';
import { upgradeConclusions } from './upgrade-conclusions.ts';
import { upgradeErrors } from './upgrade-errors.ts';
import { upgradePlans } from './upgrade-plans.ts';
import { upgradeRequest } from './upgrade-request.ts';
import { upgradeTables } from './upgrade-tables.ts';

/** Each step leaves a run of a later version as it is. The plans and the tables come last, because they are read against the cases. */
const STEPS = [
  upgradeTitle,
  upgradeMachine,
  upgradeRequest,
  upgradeMethod,
  upgradePauses,
  upgradeDistances,
  upgradeLaws,
  upgradeSimulation,
  upgradeErrors,
  upgradeCases,
  upgradePlans,
  upgradeConclusions,
  upgradeTables,
];

/** The fixed loads of a WebAssembly pause, in steps of the control `alu`, as in the calibrated profile of the gallery's Xeon. */
const FIXED_PAUSE_ALU_STEPS = 68;

/** Before 1.11, no file said that time alone does not rank the strategies of these labs. */
const UNRANKED_LABS: readonly unknown[] = ['replication', 'waiting'];

/** Completes the overview, which 1.x did not require, so that the run can be validated. */
export function withWholeOverview(
  stored: { schemaVersion?: unknown; lab?: { name?: unknown }; overview?: object } | null,
): unknown {
  if (!String(stored?.schemaVersion).startsWith('1.')) return stored;
  const ranksByTime = !UNRANKED_LABS.includes(stored?.lab?.name);
  return { ...stored, overview: { tables: [], findings: [], ranksByTime, ...stored?.overview } };
}

/** @throws InvalidResult */
export function upgradeRun(stored: RunFields): RunFields {
  return STEPS.reduce((run, step) => step(run), stored);
}

function isBefore(minor: number, { schemaVersion }: RunFields): boolean {
  return schemaVersion.startsWith('1.') && Number(schemaVersion.slice(2)) < minor;
}

/** Releases up to 0.2.0 stored only the lab's name. */
function upgradeTitle(run: RunFields): RunFields {
  const { lab } = run;
  return { ...run, lab: { ...lab, title: lab.title ?? `The ${lab.name} lab` } };
}

/** Releases up to 0.4.0 stored an Arm core's part number as the processor's name, and left it out of the profile. */
function upgradeMachine(run: RunFields): RunFields {
  const { machine } = run;
  const { vendor, model } = machine.cpu;
  if (vendor === null || model === null || !/^0x[\da-f]+$/.test(model)) return run;
  const modelId = Number(model);
  const profile = machine.profile.replace('|-.-.-|', `|-.${modelId}.-|`);
  const cpu = { ...machine.cpu, model: armName(vendor, [model]), modelId };
  return { ...run, machine: { ...machine, profile, cpu } };
}

/**
 * Files before 1.4 name no method. Release 0.7.0 measured by method 3, but stored 2. Earlier builds of that version, which
 * wrote format 1.5, did use 2.
 */
function upgradeMethod(run: RunFields): RunFields {
  const { config, lab, schemaVersion } = run;
  if (config.method === undefined && !isSimulated(run)) return { ...run, config: { ...config, method: 1 } };
  const isWrong = config.method === 2 && lab.version === '0.7.0' && schemaVersion === '1.6';
  return isWrong ? { ...run, config: { ...config, method: 3 } } : run;
}

/** Before 1.12, a pause in WebAssembly was a fixed number of loads, whose time follows from the arithmetic control. */
function upgradePauses(run: RunFields): RunFields {
  const aluNs = fastestControl(run, 'alu');
  if (!isBefore(12, run) || aluNs === undefined) return run;
  return { ...run, estimatedPauseNs: { wasm: FIXED_PAUSE_ALU_STEPS * aluNs } };
}

/** Before 1.13, a run took no account of the distance between its CPUs. */
function upgradeDistances(run: RunFields): RunFields {
  return isBefore(13, run) ? { ...run, mixesDistances: true } : run;
}

/** Before 1.4, only the wording of a section's law said that it is a + b/k. */
function upgradeLaws(run: RunFields): RunFields {
  const sections = run.sections.map((section) =>
    /b\s*\/\s*k/.test(section.law ?? '') ? { fitsInverseLaw: true, ...section } : section,
  );
  return { ...run, sections };
}

/** Before 2.2, a simulated tight CAS loop never failed. Release 0.8.0 stored a diagram of such a loop. */
function upgradeSimulation(run: RunFields): RunFields {
  if (!/^(1\.\d+|2\.[01])$/.test(run.schemaVersion)) return run;
  const { traffic } = run;
  const casLoops = new Set(run.cells.filter((cell) => isTightCasLoop(cell, run)).map(({ id }) => id));
  const diagrams = traffic?.diagrams.filter(({ cell }) => !casLoops.has(cell)) ?? [];
  const drawn = traffic ? { ...run, traffic: { ...traffic, diagrams } } : run;
  return isSimulated(run) ? { ...drawn, hasOldSimulation: true } : drawn;
}
