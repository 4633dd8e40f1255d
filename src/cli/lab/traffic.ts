/** Adds simulated cache-line transfers to a run whose trials are already saved. */

import type { PlannedLab } from '../../lab/measure/measure.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { atOneDistance } from '../../results/values/distances.ts';
import { machineOfRun } from '../../simulate/traffic/machine-of-run.ts';
import { simulateTraffic } from '../../simulate/traffic/traffic.ts';
import { namedMachine } from './named-machine.ts';

/** Never rejects: what could not be simulated is listed as not measured. */
export async function withTraffic(
  record: LabResult,
  { plan }: Pick<PlannedLab, 'plan'>,
  signal: AbortSignal,
): Promise<LabResult> {
  const spec = plan.lab.traffic;
  if (spec === undefined || signal.aborted) return record;
  const notMeasured = [...record.notMeasured];
  const onError = (name: string, { message }: Error): void => {
    const what = `Cache-line transfers of ${name}`;
    if (notMeasured.some((entry) => entry.what === what)) return;
    // The message may contain a path, which a result file must not.
    notMeasured.push({ what, reason: 'the simulation failed' });
    process.stderr.write(`${what} could not be simulated: ${message}\n`);
  };
  try {
    const named = record.request?.machine;
    const machine = named === undefined ? machineOfRun(record) : namedMachine(named);
    const traffic = await simulateTraffic({ spec, plan, record: atOneDistance(record), machine }, signal, onError);
    return traffic === undefined ? { ...record, notMeasured } : { ...record, traffic, notMeasured };
  } catch (error) {
    onError('all cases', error as Error);
    return { ...record, notMeasured };
  }
}
