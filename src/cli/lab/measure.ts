/** Measures a lab for a command: with its progress line, Ctrl-C and stored noise floor. */
import { dirname } from 'node:path';
import { type MeasureOptions, measureLab, type PlannedLab } from '../../lab/measure/measure.ts';
import type { StoredRun } from '../../results/format/schema.ts';
import type { Output } from '../terminal/output.ts';
import { calibratedFloor } from './calibrated-floor.ts';
import { saveTrials } from './save.ts';

/** @param out - the folder of the lab's results, to which the trials are saved before each analysis. */
export async function measureInto(
  out: string,
  planned: PlannedLab,
  output: Output,
  options: Pick<MeasureOptions, 'progress' | 'signal' | 'seriesId'>,
): Promise<StoredRun> {
  const { machine, settings, request } = planned;
  try {
    return await measureLab(planned, {
      ...options,
      compiling: output.progress.compiling(),
      noiseFloor: calibratedFloor(output, machine, { ...settings, pin: request.choice.pin }, dirname(out)),
      onStart: () => output.handleInterrupts(),
      onMeasured: (trials) => saveTrials(out, trials),
    });
  } finally {
    output.progress.end();
  }
}
