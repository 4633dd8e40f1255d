/** Gives a run that was read from a file the fields that its version did not store. */

import { armName } from '../../machine/environment/arm-names.ts';
import { UNAWAITED_THENABLE } from '../caveats/unawaited.ts';
import type { AnyRun } from './schema.ts';
import { upgradeTables } from './upgrade-tables.ts';

/** Each step leaves a run of a later version as it is. The tables come last, because they are read against the cases. */
const STEPS = [upgradeMachine, upgradeMethod, upgradeLaws, upgradeCases, upgradeTables];

export function upgradeRun(stored: AnyRun): AnyRun {
  return STEPS.reduce((run, step) => step(run), stored);
}

/** Releases up to 0.4.0 stored an Arm core's part number as the processor's name, and left it out of the profile. */
function upgradeMachine(run: AnyRun): AnyRun {
  const { machine } = run;
  const { vendor, model } = machine.cpu;
  if (vendor === null || model === null || !/^0x[\da-f]+$/.test(model)) return run;
  const modelId = Number(model);
  const profile = machine.profile.replace('|-.-.-|', `|-.${modelId}.-|`);
  const cpu = { ...machine.cpu, model: armName(vendor, [model]), modelId };
  return { ...run, machine: { ...machine, profile, cpu } };
}

/** Release 0.7.0 measured by method 3, but stored 2. Earlier builds of that version, which wrote format 1.5, did use 2. */
function upgradeMethod(run: AnyRun): AnyRun {
  const { config, lab, schemaVersion } = run;
  const isWrong = config.method === 2 && lab.version === '0.7.0' && schemaVersion === '1.6';
  return isWrong ? { ...run, config: { ...config, method: 3 } } : run;
}

/** Before 1.4, only the wording of a section's law said that it is a + b/k. */
function upgradeLaws(run: AnyRun): AnyRun {
  const sections = run.sections.map((section) =>
    /b\s*\/\s*k/.test(section.law ?? '') ? { fitsInverseLaw: true, ...section } : section,
  );
  return { ...run, sections };
}

/** Before 1.14, only a warning named the unawaited rows, and only its trials showed that a case had started workers. */
function upgradeCases(run: AnyRun): AnyRun {
  const unawaited = run.warnings.flatMap(({ code, evidence }) =>
    code === UNAWAITED_THENABLE ? evidence.subjects : [],
  );
  const cells = run.cells.map((cell) => ({
    ...cell,
    ...(unawaited.includes(cell.subject) && { unawaited: true as const }),
    ...(cell.trials.some(({ figures }) => figures?.threadsWithWorkers) && { startsWorkers: true as const }),
  }));
  return { ...run, cells };
}
