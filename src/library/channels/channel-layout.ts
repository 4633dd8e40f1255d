/** A channel's own words in the control block: a cache line for each thread (`lineOf`), then what the threads share. */
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { i32, RecordRingSpec, Words } from '../../contract.ts';
import { type Algorithm, type Calls, compiled } from '../algorithm.ts';
import { CHANNEL_KERNEL } from '../compiled.ts';
import { endpointLayout } from '../queues/endpoints.ts';
import { lineOf } from '../queues/in-flight.ts';
import { isSealed } from '../queues/seal.ts';
import type { Layout, SharedData } from '../shared.ts';
import type { ReceiverDelay } from '../waiting/receiver-delay.ts';
import { REASON_WORDS } from './abort-reason.ts';
import { beginSend, endSend, isRoomAwaited } from './channel-kernel.ts';
import { FORM_WORDS, type Records } from './message-records.ts';

/**
 * In a thread's line, for the case that it is terminated: the record that a producer is writing, BUSY during a step that no
 * other thread can complete, or 0.
 */
export const RECORD: i32 = 1;
export const BUSY: i32 = -1;

/** After the lines of the threads. */
const RECEIVERS: i32 = 0;
const FORMS: i32 = LINE_WORDS;
const REASON: i32 = 2 * LINE_WORDS;
const END: i32 = REASON + REASON_WORDS;

/** What the two ends of a channel need of it. */
export interface ChannelParts {
  readonly ring: RecordRingSpec;
  readonly calls: Calls<'claimRecord' | 'commitRecord' | 'peekRecord' | 'releaseRecord'>;
  readonly controlCalls: Calls<'beginSend' | 'endSend' | 'isRoomAwaited'>;
  readonly words: Words;
  readonly control: Words;
  readonly records: Records;
  readonly producers: number;
  readonly consumers: number;
  /** Whether the messages have declared fields. */
  readonly hasFields: boolean;
  readonly delay: ReceiverDelay;
}

/** The functions of record-kernel.ts, compiled if they can be. */
export function recordCallsOf(
  algorithm: Algorithm<RecordRingSpec>,
  { words, control, memory }: SharedData,
): ChannelParts['calls'] {
  const ring = algorithm.spec;
  // The plain accesses are those of record-kernel.ts.
  return (
    compiled(algorithm, memory) ?? {
      claimRecord(_, __, record, self, lengthBytes) {
        control[record] = BUSY; // here a thread can be terminated at the calls that follow the claim's compare-and-swap
        const payload = ring.claim(words, self, lengthBytes);
        control[record] = payload > 0 ? payload : 0;
        return payload;
      },
      commitRecord(_, __, record, self, payload) {
        ring.commit(words, self, payload);
        control[record] = 0;
        return 0;
      },
      peekRecord: () => (isSealed(control) ? -1 : ring.peek(words, 0)),
      releaseRecord(_, __, received) {
        ring.release(words, 0);
        control[received] = 0;
        return 0;
      },
    }
  );
}

/** The functions of channel-kernel.ts, compiled if they can be. */
export function controlCallsOf({ control, memory }: SharedData): ChannelParts['controlCalls'] {
  return (
    compiled(CHANNEL_KERNEL, memory) ?? {
      beginSend: (_, mark) => +beginSend(control, mark),
      endSend: (_, mark) => +endSend(control, mark),
      isRoomAwaited: () => +isRoomAwaited(control),
    }
  );
}

export function channelLayout(producers: number, consumers: number): Layout {
  const layout = endpointLayout(producers, consumers);
  return { ...layout, ownWords: layout.ownWords! + END };
}

/** The words of channel-receiver.ts, message-records.ts and abort-reason.ts. */
export function sharedWordsOf({
  control,
  producers,
  consumers,
}: Pick<ChannelParts, 'control' | 'producers' | 'consumers'>): Record<'receivers' | 'forms' | 'reason', Words> {
  const at = lineOf(producers + consumers);
  return {
    receivers: control.subarray(at + RECEIVERS, at + FORMS),
    forms: control.subarray(at + FORMS, at + FORMS + FORM_WORDS),
    reason: control.subarray(at + REASON, at + END),
  };
}
