/** The result file's object, from what a run measured. */
import { identity } from '../../../src/lab/measure/identity.ts';
import {
  NATIVE_SCHEMA_NAME,
  NATIVE_SCHEMA_VERSION,
  type NativeResult,
} from '../../../src/results/format/native-result.ts';
import type { Peers } from './peers.ts';
import type { Measured } from './rounds.ts';

type Run = Omit<
  NativeResult,
  'schema' | 'schemaVersion' | 'crosscore' | 'compiler' | 'libraries' | 'visits' | 'failures'
>;

export function recordRun(
  run: Run,
  { compiler, libraries }: Pick<Peers, 'compiler' | 'libraries'>,
  { visits, failures }: Measured,
): NativeResult {
  return {
    schema: NATIVE_SCHEMA_NAME,
    schemaVersion: NATIVE_SCHEMA_VERSION,
    ...run,
    crosscore: identity(),
    compiler,
    libraries,
    visits: visits.map(({ round, row, entry: { name, backend, pauses }, ns, controlNs }) => ({
      ...{ round, row: row.title, name, backend },
      ...(pauses !== undefined && { pauses }),
      ...{ ns, controlNs },
    })),
    failures,
  };
}
