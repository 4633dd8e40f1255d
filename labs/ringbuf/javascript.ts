/** The lab's first table is in WebAssembly, and some of its effects shrink or vanish in JavaScript. */

import type { Named } from '../../src/lab/conclude/overview.ts';
import { asPhrase } from '../../src/lab/conclude/workload-name.ts';
import { type Filter, type Findings, outcomeClause, pick, versus } from '../../src/lab.ts';
import type { Change } from '../../src/results/text/outcome-clause.ts';
import { directionBeyond, exceedsTie } from '../../src/results/values/contest.ts';

/** A finding holds in JavaScript too if its speedup there is more than a tie, and at least this share of that in WebAssembly. */
const MIN_SHARE = 0.5;

const THAT: Change = { change: 'that', of: 'it' };

/** Returns a remark if the run shows that the speedup of one case over another holds only in WebAssembly. */
export function remarkOnJavaScript(found: Findings, of: Filter, than: Filter, change = THAT): string | undefined {
  const [wasm, wasmBaseline] = [of, than].map((filter) => pick(found, { ...filter, backend: 'wasm' }));
  const [js, jsBaseline] = [of, than].map((filter) => pick(found, { ...filter, backend: 'js' }));
  if (!wasm || !wasmBaseline || !js || !jsBaseline) return undefined;
  const share = found.relativeGain([js, jsBaseline], [wasm, wasmBaseline]);
  if (share === null || directionBeyond(share, 1 + found.floor) !== 'loss') return undefined;

  const outcome = versus(found, js, jsBaseline);
  const holds = outcome?.kind === 'gain' && exceedsTie(outcome.figure.estimate) && share.estimate >= MIN_SHARE;
  if (outcome === undefined || holds) return undefined;
  return outcomeClause(outcome, { ...change, setting: 'In JavaScript' });
}

/** Limits a finding to WebAssembly if the case ran there. A simulation has no JavaScript to tell it from. */
export function inBackend({ backend, simulated }: Named, compared: Change): Change {
  if (backend !== 'wasm' || simulated) return compared;
  return { ...compared, setting: 'In WebAssembly', change: asPhrase(compared.change) };
}
