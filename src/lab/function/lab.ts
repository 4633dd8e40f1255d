/** The lab for one function of the user's. */

import { basename } from 'node:path';
import type { CallSpec, Params } from '../../contract.ts';
import { counted } from '../../io/counted.ts';
import { functionLabName } from '../../results/format/function-lab.ts';
import { atValues, type OverviewSpec } from '../conclude/overview.ts';
import type { Filter } from '../conclude/pick.ts';
import { sectionFor } from '../section-for-kind.ts';
import type { LabSpec } from '../spec.ts';
import { COPYING, mainTakeaway, recommendedCode } from './answers.ts';
import type { Context } from './context.ts';
import { scenarioName } from './registry.ts';

export const FUNCTION_LAB = { name: 'function', question: 'Will your own function get faster on threads?' } as const;

const isThreaded = ({ callee }: CallSpec): boolean => callee === 'other-thread';
const isLoop = ({ name }: CallSpec): boolean => name === 'loop';

export interface Sweeps {
  readonly threads: readonly number[];
  /** Chunk sizes, which are measured with `chunkThreads`. */
  readonly chunks: readonly number[];
  readonly chunkThreads: number;
  /** In so many blocks, start-up and stalls are measured. */
  readonly singleShotBlocks: number;
}

export function functionLab(context: Context, { threads, chunks, chunkThreads, singleShotBlocks }: Sweeps): LabSpec {
  const { probe, specifier } = context;
  const scenario = scenarioName(probe);
  const byThreads: Params[] = threads.map((count) => ({ threads: count }));
  const byChunk: Params[] = chunks.map((chunk) => ({ threads: chunkThreads, chunk }));
  const singleShot = { maxBlocks: singleShotBlocks };
  const file = basename(specifier);
  const chunkSection = sectionFor('call', {
    id: 'chunks',
    title: 'Chunk sizes',
    question: `How many items should a message carry, with ${counted(chunkThreads, 'thread')}?`,
    law: 'small chunks pay for more messages, and large ones leave threads idle at the end',
    scenario,
    subjects: isThreaded,
    sweep: () => byChunk,
    isIndependent: isThreaded,
    views: ['sweep'],
    x: 'chunk',
    takeaways: [mainTakeaway(context, 'chunks')],
  });
  return {
    name: functionLabName(probe.hash),
    title: probe.exportName === 'default' ? `Function ${file}` : `Function ${probe.exportName} of ${file}`,
    question: FUNCTION_LAB.question,
    threads: () => threads,
    isUnpinned: true,
    overview: { ...overviewOf(chunks), recommend: (found) => recommendedCode(found, context) },
    sections: [
      sectionFor('call', {
        id: 'threads',
        title: 'Threads',
        question: 'How many times as fast as a plain loop are threads?',
        scenario,
        subjects: ({ control }) => !control,
        sweep: (_, call) => (isThreaded(call) ? byThreads : [{}]),
        isIndependent: isThreaded,
        baseline: isLoop,
        views: ['speedup'],
        x: 'threads',
        takeaways: [mainTakeaway(context, 'threads')],
      }),
      ...(chunks.length > 0 ? [chunkSection] : []),
      sectionFor('call', {
        id: 'copying',
        title: 'Copying and computing',
        question: 'How does copying an item and its result compare with computing it?',
        law: 'every item is copied to a thread and every result back, and the calling thread does about half of that alone',
        scenario,
        subjects: (call) => isLoop(call) || call.control === true,
        views: ['copying'],
        takeaways: [mainTakeaway(context, 'copying'), COPYING],
      }),
      sectionFor('call', {
        id: 'start-up',
        title: 'Start-up',
        question: 'How long does it take to import the library, start the threads and load your module on each?',
        scenario: scenarioName(probe, 'start-up'),
        subjects: isThreaded,
        sweep: () => byThreads,
        singleShot,
        x: 'threads',
        takeaways: [mainTakeaway(context, 'start-up')],
      }),
      sectionFor('call', {
        id: 'event-loop',
        title: 'Longest event loop stall',
        question: `For how long at a time does a map of ${counted(probe.measuredItems, 'item')} block the event loop?`,
        law: 'a synchronous loop blocks it for the whole map, and a pool only while it copies items and results',
        scenario: scenarioName(probe, 'stall'),
        subjects: (call) => isThreaded(call) || (probe.isAsync && !call.control),
        sweep: (_, call) => (isThreaded(call) ? [...byThreads, ...byChunk] : [{}]),
        label: ({ chunk }, { name }) => (chunk ? `${name}, chunks of ${chunk}` : name),
        singleShot,
        x: 'threads',
        takeaways: [mainTakeaway(context, 'event-loop')],
      }),
    ],
  };
}

function overviewOf(chunks: readonly number[]): OverviewSpec {
  const isPlain: Filter['where'] = ({ cell }) => !cell.params.chunk;
  const threaded = { subjects: isThreaded, where: isPlain, byThreads: true, valuesAre: '' } as const;
  return {
    tables: [
      {
        name: 'Time per item on the main thread',
        valuesAre: '',
        section: 'threads',
        subjects: (call: CallSpec) => !isThreaded(call),
      },
      { ...threaded, name: 'Time per item', section: 'threads' },
      {
        name: 'Time per item, by chunk size',
        valuesAre: '',
        section: 'chunks',
        columns: atValues('chunk', chunks),
        bars: 'none',
      },
      { ...threaded, name: 'Start-up time', section: 'start-up' },
      { ...threaded, name: 'Longest stall of the event loop', section: 'event-loop' },
    ],
  };
}
