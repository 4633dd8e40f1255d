/** Four messages that programs send, each passed in every way that can carry it. */
import { EXAMPLES, type ExampleName } from '../../bench/messages/examples.ts';
import { isBatched, loopFor, MAX_BATCHED_BYTES, obstacleFor } from '../../bench/messages/loops.ts';
import {
  compared,
  type MeasuredFrom,
  type MessageShape,
  named,
  type Params,
  type Part,
  RATE,
  type RingSpec,
  type SectionSpec,
  sectionFor,
  type TableSpec,
} from '../../src/lab.ts';
import { subjectName } from '../../src/results/text/subject-name.ts';
import { isLibraryWay, isMessagePort, isPosted } from './subjects.ts';

/** About what a busy server collects in a millisecond. */
export const MESSAGE_BATCH = 50;

interface Kind {
  readonly id: ExampleName;
  readonly title: string;
  readonly head: string;
  /** Completes "A producer sends". */
  readonly what: string;
  /** Completes "For". */
  readonly one: string;
}

export const LOG_RECORDS: ExampleName = 'log-records';

export const KINDS: readonly Kind[] = [
  { id: 'integers', title: 'Integers', head: 'integer', what: '32-bit integers', one: 'an integer' },
  {
    id: 'small-records',
    title: 'Small records',
    head: '5 numbers',
    what: 'objects with five numeric fields',
    one: 'a record of five numbers',
  },
  {
    id: LOG_RECORDS,
    title: 'Log records',
    head: 'log record',
    what: 'log records with four strings, a nested object and an optional field',
    one: 'a log record',
  },
  {
    id: 'buffers',
    title: 'Buffers of 64 KiB',
    head: '64 KiB',
    what: 'Uint8Arrays of 64 KiB',
    one: 'a buffer of 64 KiB',
  },
];

export const MESSAGE_LOOPS = await Promise.all(
  KINDS.map(({ id }) => loopFor('stream.ts', { name: id, source: id, shape: EXAMPLES[id].shape })),
);

export const messageSections: readonly SectionSpec[] = KINDS.map(({ id, title, what, one }) =>
  sectionFor('ring', {
    id,
    title,
    question: `Which way passes ${what} into an event loop fastest?`,
    setup: `A producer sends ${what} as fast as it can, and a consumer receives them in its event loop.`,
    scenario: id,
    effort: 'default',
    subjects: (way) => measuredFrom(way, EXAMPLES[id].shape),
    sweep: () => singlyAndInBatches(EXAMPLES[id].shape, { batch: 1 }, { batch: MESSAGE_BATCH }),
    label: (params, way) => `${subjectName(way.name)}${isBatched(params) ? `, batches of ${params.batch}` : ''}`,
    views: ['strategies'],
    takeaways: [
      compared(`For ${one}`, { rows: { subjects: isLibraryWay, params: { batch: 1 } }, than: { subjects: isPosted } }),
    ],
  }),
);

/** Where a transfer is possible, it is the best form of postMessage. */
function measuredFrom(way: RingSpec, shape: MessageShape): MeasuredFrom {
  if (obstacleFor(way, shape) !== undefined) return false;
  return isMessagePort(way) && shape.hasBuffer ? 'thorough' : true;
}

export function singlyAndInBatches({ meanBytes }: MessageShape, single: Params, batched: Params): Params[] {
  return meanBytes > MAX_BATCHED_BYTES ? [single] : [single, batched];
}

/** `--param` renames a section. */
export function sectionsFor(id: string): string[] {
  return [id, `${id}-custom`];
}

/** @param params - those of a case, if the name must show its delay. */
export function wayName(subject: string, { fields, arrayType }: MessageShape, { maxDelayNs }: Params = {}): string {
  const hasType = subject === 'channel(type)' || (subject === 'ring()' && (fields ?? arrayType) !== undefined);
  const options = [...(hasType ? ['type'] : []), ...(maxDelayNs > 0 ? [`maxDelayMs: ${maxDelayNs / 1e6}`] : [])];
  if (options.length === 0) return subjectName(subject);
  return `${subject === 'ring()' ? 'ring' : 'channel'}({ ${options.join(', ')} })`;
}

const POSTED: Part = { name: 'postMessage', subjects: isPosted };

function rowOf(subject: string): Part {
  return { name: subjectName(subject), subjects: named(subject) };
}

const AT_FULL_SPEED = {
  valuesAre: 'per second, into an event loop',
  namesBackend: true,
  quantity: RATE,
  bars: 'none',
  columns: KINDS.map(({ id, head }) => ({ name: head, section: id })),
  namedParams: ['batch'],
} as const;

export const MESSAGES_TABLE: TableSpec = {
  ...AT_FULL_SPEED,
  id: 'messages',
  name: 'A program’s messages at full speed',
  params: { batch: 1 },
  // The report's chart has declared channels, and the table adds them if they win.
  rows: [POSTED, rowOf('channel()'), rowOf('ring()')],
  reportNote: () =>
    'The log record is nested, and has strings and an optional field. For records and buffers, ring() has a type, and its ' +
    'consumer reads each buffer in place. postMessage transfers each buffer, whose creation is not counted.',
};

export const BATCHES_TABLE: TableSpec = {
  ...AT_FULL_SPEED,
  name: `Batches of ${MESSAGE_BATCH} messages at full speed`,
  params: { batch: MESSAGE_BATCH },
  rows: [POSTED, ...['channel()', 'channel(type)', 'ring()'].map(rowOf)],
  isInReportOnly: () => true,
  reportNote: () => 'postMessage sends a batch as one array.',
};
