/** `--param` and `--threads`, checked against the `params` of a user's scenarios. */
import { MAX_THREADS } from '../../lab/plan/thread-counts.ts';
import type { Values } from '../../lab/workload/values.ts';
import { type Arguments, knownName } from '../terminal/arguments.ts';
import { UsageError } from '../terminal/failure.ts';
import { splitParams, valuesOf } from './param-values.ts';
import { readExtent } from './request.ts';
import { requireFewSwept } from './workload.ts';

const THREADS = { min: 1, max: MAX_THREADS };
const ANY_NUMBER = { min: -Number.MAX_SAFE_INTEGER, max: Number.MAX_SAFE_INTEGER, allowsFractions: true };

/** Returns the values that replace declared ones. @throws UsageError */
export function readOverrides(args: Arguments, declared: Values, scenarios: number): Values {
  const text = args.text('param');
  if (text !== undefined && declared.size === 0)
    throw new UsageError(
      'These scenarios have no parameters. Add them to an export, as in params: { bytes: [256, 4096] }, and choose the thread counts with --threads.',
    );
  const { threads } = readExtent(args);
  const overrides = new Map(threads === null ? [] : [['threads', threads]]);
  for (const [typed, texts] of text === undefined ? [] : splitParams(text)) {
    const name = knownName('parameter', typed, [...new Set([...declared.keys(), 'threads'])]);
    overrides.set(name, valuesOf({ name, ...(name === 'threads' ? THREADS : ANY_NUMBER) }, texts));
  }
  requireFewSwept(new Map([...declared, ...overrides]), scenarios);
  return overrides;
}
