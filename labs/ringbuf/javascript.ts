/** The lab's first table is in WebAssembly, and some of its effects shrink or vanish in JavaScript. */
import type { Named } from '../../src/lab/conclude/overview.ts';
import { asPhrase } from '../../src/lab/conclude/workload-name.ts';
import { clearGain, type Filter, type Findings, pick, statedValue } from '../../src/lab.ts';
import { directionBeyond, MAX_TIE_RATIO } from '../../src/results/values/contest.ts';

/** A finding holds in JavaScript too if its speedup there is more than a tie, and at least this share of that in WebAssembly. */
const MIN_SHARE = 0.5;

/** Returns a remark if the run shows that the speedup of one case over another holds only in WebAssembly. */
export function remarkOnJavaScript(found: Findings, of: Filter, than: Filter): string | undefined {
  const [wasm, wasmBaseline] = [of, than].map((filter) => pick(found, { ...filter, backend: 'wasm' }));
  const [js, jsBaseline] = [of, than].map((filter) => pick(found, { ...filter, backend: 'js' }));
  if (!wasm || !wasmBaseline || !js || !jsBaseline) return undefined;
  const share = found.relativeGain([js, jsBaseline], [wasm, wasmBaseline]);
  if (share === null || directionBeyond(share, 1 + found.floor) !== 'loss') return undefined;

  const gain = clearGain(found, js, jsBaseline);
  if (gain === undefined) return 'JavaScript shows no clear speedup';
  const holds = gain.estimate > MAX_TIE_RATIO && share.estimate >= MIN_SHARE;
  return holds ? undefined : `The speedup in JavaScript is only ${statedValue(gain)}`;
}

/** Limits a sentence to WebAssembly if the case ran there. A simulation has no JavaScript to tell it from. */
export function withBackend({ backend, simulated }: Named, sentence: string): string {
  return backend === 'wasm' && !simulated ? `In WebAssembly, ${asPhrase(sentence)}` : sentence;
}

export function joinRemarks(...remarks: readonly (string | undefined)[]): string | undefined {
  return remarks.filter(Boolean).join('. ') || undefined;
}
