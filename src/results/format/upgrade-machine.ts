import { armName } from '../../machine/environment/arm-names.ts';
import type { LabResult } from './schema.ts';

/** Releases up to 0.4.0 stored an Arm core's part number as the processor's name, and left it out of the profile. */
export function upgradeMachine(run: LabResult): LabResult {
  const { machine } = run;
  const { vendor, model } = machine.cpu;
  if (vendor === null || model === null || !/^0x[\da-f]+$/.test(model)) return run;
  const modelId = Number(model);
  const profile = machine.profile.replace('|-.-.-|', `|-.${modelId}.-|`);
  const cpu = { ...machine.cpu, model: armName(vendor, [model]), modelId };
  return { ...run, machine: { ...machine, profile, cpu } };
}
