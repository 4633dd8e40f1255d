import assert from 'node:assert/strict';
import type { RwLock } from '../../../src/library/index.ts';
import { exclusion, type Mode, sectionsOf } from './_locks.ts';
import {
  type Action,
  afterExit,
  crash,
  DEAD_THREAD,
  during,
  note,
  orDeadThread,
  type Rows,
  type Scenarios,
  TIMED,
  table,
  terminate,
  together,
  UNATTENDED,
  untilAsleep,
  untilDone,
  untilNoted,
  WATCHED,
} from './_table.ts';

const WRITING: Mode<RwLock> = {
  run: (lock, section, timeoutMs) => lock.write(section, timeoutMs),
  runAsync: (lock, section, options) => lock.writeAsync(section, options),
  access: (data) => data[0]++,
};
const writer = sectionsOf(WRITING);
const reader = sectionsOf<RwLock>({
  run: (lock, section, timeoutMs) => lock.read(section, timeoutMs),
  runAsync: (lock, section, options) => lock.readAsync(section, options),
  access: (data) => data[0],
});
const { lock: write, lockAsync: writeAsync } = writer;
const { lock: read, lockAsync: readAsync } = reader;
const BUSY = 'an async waiter whose thread is busy blocks no other';
/** A writer reserves the lock at once, and that reservation must expire. */
const EXCLUSION: Rows<RwLock> = { ...exclusion(WRITING), [BUSY]: [exclusion(WRITING)[BUSY][0], WATCHED] };

const later = untilNoted('holder');
const isWritten: Action<RwLock> = ({ data }) => assert.equal(data[0], 1, 'a later reader has overtaken the writer');
const MAY_BE_BROKEN = { last: orDeadThread(write) };

/** A reader holds the lock, then a writer waits, and then another reader comes. */
function queued(waiter: Action<RwLock>, late: Action<RwLock>, holds = untilAsleep('a', 'b')) {
  return { holder: [reader.hold(holds)], a: [later, waiter], b: [later, untilAsleep('a'), late] };
}

export default {
  ...table('rwlock writers', ({ rwlock }) => rwlock(), EXCLUSION, { last: writer.isFree }),
  ...table<RwLock>(
    'rwlock',
    ({ rwlock }) => rwlock(),
    {
      'a reader and a writer block': [{ a: [read, write], b: [write, read] }],
      'a reader and a writer await': [{ a: [readAsync, writeAsync], main: [writeAsync, readAsync] }],
      'two readers and a writer': [{ a: [read], b: [readAsync], c: [write] }],
      'a reader and two writers': [{ a: [read], b: [writeAsync], c: [write] }],
      'readers share it': [{ a: [reader.hold(untilNoted('b'))], b: [reader.hold(untilNoted('a'))] }],
      'a writer wakes all readers': [
        {
          holder: [writer.hold(untilAsleep('a', 'b'))],
          a: [later, reader.hold(untilNoted('b'))],
          b: [later, reader.hold(untilNoted('a'))],
        },
      ],
      'a reader reads again while a writer waits': [
        { holder: [reader.hold(untilAsleep('a'), read)], a: [later, write] },
      ],
      'async readers and writers of one thread': [{ a: [together(readAsync, writeAsync, readAsync)], b: [write] }],

      'a later reader does not overtake a blocked writer': [queued(write, reader.hold(isWritten))],
      'a later reader does not overtake an async writer': [queued(writeAsync, reader.holdAsync(isWritten))],
      'a later reader does not overtake a writer of its own thread': [
        { holder: [reader.hold(untilAsleep('a'))], a: [later, together(writeAsync, reader.holdAsync(isWritten))] },
      ],

      'a writer that times out lets later readers in': [queued(writer.timed, read, untilDone('b')), TIMED],
      'an aborted writer lets later readers in': [queued(writer.aborted, readAsync, untilDone('b')), TIMED],
      'a reader times out': [
        { holder: [writer.hold(untilAsleep('a', 'b'))], a: [later, reader.timed], b: [later, write] },
        TIMED,
      ],
      'a reader is aborted': [
        { holder: [writer.hold(untilAsleep('a', 'b'))], a: [later, reader.aborted], b: [later, write] },
        TIMED,
      ],
      'an async writer whose thread is busy holds up readers only for a while': [
        {
          holder: [reader.hold(untilNoted('a'))],
          a: [later, during(writeAsync, note('waits'), untilDone('b'))],
          b: [untilNoted('a'), read],
        },
        WATCHED,
      ],
      'a read that the holder waits for gets in when the reservation lapses': [
        { holder: [reader.hold(untilDone('b'))], a: [later, write], b: [later, untilAsleep('a'), read] },
        WATCHED,
      ],
      'a thread reads while its own async writer waits': [
        { holder: [reader.hold(untilNoted('a'))], a: [later, during(writeAsync, read)] },
      ],

      'a reader is terminated': [{ a: [read], b: [write] }, { victim: 'a' }],
      'an async reader is terminated': [{ a: [readAsync], b: [writeAsync] }, { victim: 'a' }],
      'a waiter is terminated while it releases a dead reader': [
        {
          holder: [reader.hold(terminate)],
          main: [afterExit('holder')],
          a: [untilNoted('main'), write],
          b: [untilDone('a'), orDeadThread(write)],
        },
        { ...UNATTENDED, ...MAY_BE_BROKEN, victim: 'a' },
      ],
      'a reader crashes': [{ holder: [reader.hold(untilAsleep('a'), crash)], a: [later, write] }],
      'a waiting writer is terminated': [queued(write, orDeadThread(read)), { ...MAY_BE_BROKEN, victim: 'a' }],
      'a writer is terminated anywhere': [
        { a: [write], b: [orDeadThread(read)] },
        { ...MAY_BE_BROKEN, victim: 'a' },
      ],
      'a writer is terminated in its section': [
        { holder: [writer.hold(terminate)], a: [later, orDeadThread(read)], b: [later, orDeadThread(writeAsync)] },
        { ...MAY_BE_BROKEN, verify: ({ a, b }) => assert.deepEqual([a, b], [[DEAD_THREAD], [DEAD_THREAD]]) },
      ],
    },
    { last: writer.isFree },
  ),
} satisfies Scenarios;
