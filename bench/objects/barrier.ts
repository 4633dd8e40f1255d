/** `barrier()` as a subject: `wait()`. */
import type { BarrierSpec, i32, Words } from '../../src/contract.ts';
import { type Barrier, barrier } from '../../src/library/index.ts';
import { Attached } from '../ring/_attached.ts';
import { objectFields } from './_object.ts';

const barriers = new Attached<Barrier>();

export function init(words: Words, threads: i32): void {} // done by connect

export function arriveAndWait(words: Words, self: i32): void {
  barriers.last.wait();
}

export default {
  ...objectFields({
    create: barrier,
    source: 'src/library/synchronizers/barrier.ts',
    args: ({ threads }): [number] => [threads],
    variable: 'step',
    attach: (step, words) => barriers.add(words, step),
  }),
  kind: 'barrier',
  title: 'The library’s barrier(): a central counter; spins, then parks',
  waiting: 'spin-then-park',
  path: 'linear',
  progress: 'blocking',
  useWhen: 'a program needs a barrier',
  restrictions: [],
  sources: [],
  init,
  arriveAndWait,
} satisfies BarrierSpec;
