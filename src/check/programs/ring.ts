/** Programs for rings: items come out once and in order, and "full" and "empty" are correct. */
import type { RingSpec } from '../../contract.ts';
import type { Model } from '../linearizable/model.ts';
import { always } from '../linearizable/models/always.ts';
import { fifo, unpackItems } from '../linearizable/models/fifo.ts';
import { type Core, type Draft, orSampled, type PlanPrograms } from '../plan.ts';
import type { Call, Program } from '../program.ts';
import { OVERTAKEN } from './_overtaken.ts';
import { PLAIN, pastHalfAWord, type Setting, settingsOf, sharedWords, structure } from './_settings.ts';
import { broadcast } from './models/broadcast.ts';
import { latestValue } from './models/latest-value.ts';
import { oneByOne } from './models/one-by-one.ts';
import { withheldFifo } from './models/withheld.ts';

type Subject = Parameters<typeof plan>[0];
type Tier = Draft['tier'];

const CAPACITY = 2;
/** With two slots, a position and its negative share a slot, so errors beyond a wrap can cancel out. */
const CAPACITY_PAST_A_WRAP = 4;
/** The smallest capacity whose quarter is more than one slot, so that items can be held back. */
const CAPACITY_HELD_BACK = 8;
/** What a ring with `atOnce` promises in the explorer, where its constants are small. */
const UNREAD = 3;
/** Size of the largest batch: more than fits. */
const BATCH = 3;

const plan: PlanPrograms<RingSpec> = (subject) => {
  const { spec } = subject;
  const settings = settingsOf(spec, CAPACITY);
  const pair = settings.map((setting) => items(subject, [2], [2], 'quick', setting));
  // A batch leaves one item, and a consumer that waits for two might wait forever.
  if (spec.overflow === 'overwrite') return pair;
  return [
    ...pair,
    items(subject, [3], [2], 'quick'),
    ...crowds(subject),
    ...settings.flatMap((setting) => collisions(subject, setting)),
    ...(spec.producers === 'many' && spec.consumers === 'many' ? overtaken(subject).map(orSampled) : []),
    ...(spec.refusals === 'in-flight' ? [halfDone(subject)] : []),
    ...settings.flatMap((setting) => batches(subject, setting)),
    ...settingsOf(spec, CAPACITY_PAST_A_WRAP + 2)
      .filter(({ start }) => start !== 0)
      .flatMap((setting) => alone(subject, setting)),
    pastHalfAWord(items(subject, [2], [2], 'quick'), [
      { name: 'tryPush', args: [1, 0] },
      { name: 'tryPop', args: [0] },
    ]),
    sizeMeanwhile(subject),
    ...waiting(subject),
    ...(spec.publishes === 'several' ? heldBack(subject) : []),
    ...(spec.atOnce === undefined ? [] : [orSampled(unflushed(subject))]),
  ];
};

export default plan;

/** Programs with several producers, several consumers, or both. */
function crowds(subject: Subject): Draft[] {
  const { producers, consumers, delivery } = subject.spec;
  const made: Draft[] = [];
  const add = (pushes: number[], pops: number[], tier: Tier) => made.push(items(subject, pushes, pops, tier));
  if (producers === 'many') {
    add([1, 1], [2], 'quick');
    add([2, 2], [2], 'full');
  }
  if (consumers === 'many') {
    add([2], [1, 1], 'quick');
    add([2], [2, 2], 'full');
  }
  if (consumers === 'many' && delivery === 'once') add([3], [1, 1], 'full'); // slots are reused
  if (consumers === 'many' && delivery === 'all') add([3], [2, 1], 'full');
  if (producers === 'many' && consumers === 'many') add([1, 1], [1, 1], 'full');
  const most = items(subject, producers === 'many' ? [3, 3] : [5], consumers === 'many' ? [3, 3] : [5], 'full');
  made.push({ ...most, demands: 'sampled' }); // too many interleavings to explore them all
  return made;
}

/** Producer i pushes `pushes[i]` items, consumer i pops `pops[i]` times. */
function items(subject: Subject, pushes: number[], pops: number[], tier: Tier, setting = PLAIN): Draft {
  let next = 1;
  const threads = [
    ...pushes.map((count, self) => calls(count, () => ({ name: 'tryPush', args: [next++, self] }))),
    ...pops.map((count, self) => calls(count, () => ({ name: 'tryPop', args: [self] }))),
  ];
  return neverBlocked(
    planned(subject, setting, tier, { name: `${pushes.join(' + ')} pushes, ${pops.join(' + ')} pops`, threads }),
    subject,
  );
}

/**
 * Batches larger than the ring. A batch checks how much fits before it moves items, so it may move fewer than would fit
 * by the end.
 */
function batches(subject: Subject, setting: Setting): Draft[] {
  const { producers, consumers } = subject.spec;
  const push: Call = { name: 'pushMany', args: [1, BATCH, 0] };
  const pushNext: Call = { name: 'tryPush', args: [4, 0] };
  const pop = (count: number, self: number): Call => ({ name: 'popMany', args: [count, self] });
  const program = (name: string, tier: Tier, ...threads: Call[][]): Draft =>
    neverBlocked(
      planned(subject, setting, tier, { name, threads, model: batchModelOf(subject.spec, consumersOf(threads)) }),
      subject,
    );
  const made = [
    program('a batch and a push, two batches out', 'quick', [push, pushNext], [pop(BATCH, 0), pop(CAPACITY, 0)]),
    program(
      'a push and a batch, a pop and a batch out',
      'full',
      [{ name: 'tryPush', args: [5, 0] }, push],
      [{ name: 'tryPop', args: [0] }, pop(CAPACITY, 0)],
    ),
  ];
  if (setting !== PLAIN) return made;
  // Threads finish out of order: the state of a batch's last slot says nothing about the earlier ones.
  if (producers === 'many')
    made.push(
      program(
        'two pushes in, a batch out',
        'quick',
        [{ name: 'tryPush', args: [1, 0] }],
        [{ name: 'tryPush', args: [2, 1] }],
        [pop(CAPACITY, 0)],
      ),
    );
  if (consumers === 'many')
    made.push(
      program(
        'two batches in, two pops out',
        'quick',
        [
          { name: 'pushMany', args: [1, CAPACITY, 0] },
          { name: 'pushMany', args: [3, CAPACITY, 0] },
        ],
        [{ name: 'tryPop', args: [0] }],
        [{ name: 'tryPop', args: [1] }],
      ),
    );
  if (producers === 'many')
    made.push(
      program('two batches in, one out', 'full', [push], [{ name: 'pushMany', args: [4, 2, 1] }], [pop(CAPACITY, 0)]),
    );
  if (consumers === 'many')
    made.push(program('one batch in, two out', 'full', [push], [pop(CAPACITY, 0)], [pop(CAPACITY, 1)]));
  return made;
}

/**
 * Two producers or two consumers at the same time, without the other side: then "full" and "empty" must be exact. They
 * start at the second position, so that the ring wraps.
 */
function collisions(subject: Subject, setting: Setting): Draft[] {
  const { producers, consumers, delivery } = subject.spec;
  const push = (value: number, self: number): Call => ({ name: 'tryPush', args: [value, self] });
  const pop = (self: number): Call => ({ name: 'tryPop', args: [self] });
  const pushBatch = (first: number, count: number, self: number): Call => ({
    name: 'pushMany',
    args: [first, count, self],
  });
  const popBatch = (self: number): Call => ({ name: 'popMany', args: [1, self] });
  const program = (name: string, ...threads: Call[][]): Draft =>
    neverBlocked(
      planned(subject, setting, 'quick', {
        name,
        threads,
        startsAfter: { 1: 0, 2: 0 },
        model: fifo({ capacity: CAPACITY, refusals: 'exact' }),
      }),
      subject,
    );
  const made: Draft[] = [];
  if (producers === 'many')
    made.push(
      program(
        'a push and a pop, then 2 + 1 concurrent pushes',
        [push(1, 0), pop(0)],
        [push(2, 0), pushBatch(3, 1, 0)],
        [pushBatch(4, 1, 1)],
      ),
    );
  if (consumers === 'many' && delivery === 'once')
    made.push(
      program(
        'a push, a pop and two pushes, then 2 + 1 concurrent pops',
        [push(1, 0), pop(0), pushBatch(2, CAPACITY, 0)],
        [pop(0), popBatch(0)],
        [popBatch(1)],
      ),
    );
  return made;
}

/**
 * One thread fills the ring shortly before the counters wrap, and then always pushes into slots that it has just freed:
 * one by one, and in batches.
 */
function alone(subject: Subject, setting: Setting): Draft[] {
  const push = (value: number): Call => ({ name: 'tryPush', args: [value, 0] });
  const fill = [1, 2, 3, 4].map(push);
  const single = [5, 6, 7, 8, 9, 10].flatMap((value) => [{ name: 'tryPop', args: [0] }, push(value)]);
  const batches = [5, 8, 11].flatMap((first) => [
    { name: 'popMany', args: [BATCH, 0] },
    { name: 'pushMany', args: [first, BATCH, 0] },
  ]);
  const program = (name: string, thread: Call[]): Draft => {
    const model = batchModelOf(subject.spec, 1, CAPACITY_PAST_A_WRAP);
    return planned(subject, setting, 'quick', { name, threads: [thread], model }, CAPACITY_PAST_A_WRAP);
  };
  return [
    program('one thread, a full ring of 4 slots', [...fill, ...single]),
    program('one thread, a full ring of 4 slots, batches', [...fill, ...batches]),
  ];
}

function overtaken(subject: Subject): Draft[] {
  return OVERTAKEN.map((core) =>
    planned(subject, PLAIN, 'full', { ...core, model: batchModelOf(subject.spec, consumersOf(core.threads)) }),
  );
}

/** One side crashes in the middle of a batch; calls of the other side must still return. */
function halfDone(subject: Subject): Draft {
  const threads: Call[][] = [
    [{ name: 'pushMany', args: [1, CAPACITY, 0] }],
    [
      { name: 'popMany', args: [CAPACITY, 0] },
      { name: 'tryPop', args: [0] },
    ],
  ];
  const model = batchModelOf(subject.spec, 1);
  const made = planned(subject, PLAIN, 'quick', {
    name: 'a batch in, a batch and a pop out, either may crash',
    threads,
    model,
  });
  return { ...made, crashes: 1, lockFree: true, claimedBy: 'refusals' };
}

/**
 * A third thread reads the size, which must be within the capacity, although more items are pushed than fit at once.
 */
function sizeMeanwhile(subject: Subject): Draft {
  const threads: Call[][] = [
    [1, 2, 3].map((value) => ({ name: 'tryPush', args: [value, 0] })),
    [{ name: 'tryPop', args: [0] }],
    [{ name: 'measure', args: [] }],
  ];
  return planned(subject, PLAIN, 'quick', {
    name: '3 pushes, a pop, concurrent size',
    threads,
    finally(read) {
      const size = read('data', 0);
      return size >= 0 && size <= CAPACITY ? null : `The size was ${size} in a ring of ${CAPACITY}.`;
    },
  });
}

function waiting(subject: Subject): Draft[] {
  const { producers, consumers, delivery } = subject.spec;
  const made = [sleepers(subject, [2], [2], 'quick'), sleepers(subject, [3], [3], 'full')];
  if (producers === 'many') made.push(sleepers(subject, [1, 1], [2], 'full'));
  if (consumers === 'many') made.push(sleepers(subject, [delivery === 'all' ? 1 : 2], [1, 1], 'full'));
  if (producers === 'many' && consumers === 'many')
    made.push(wakingOne(subject, [1, 1], [1, 1], 0), wakingOne(subject, [1, 1], [1, 1], CAPACITY));
  return made;
}

/** Threads sleep while the ring is full or empty: all threads must finish, and every call must succeed. */
function sleepers(
  subject: Subject,
  pushes: number[],
  pops: number[],
  tier: Tier,
  setting = PLAIN,
  capacity = CAPACITY,
): Draft {
  let next = 1;
  const queue = modelOf(subject.spec, pops.length, capacity);
  const model: Model = {
    ...queue,
    outcomes: (state, call) => queue.outcomes(state, { ...call, name: call.name === 'push' ? 'tryPush' : 'tryPop' }),
  };
  const name = `${pushes.join(' + ')} pushes, ${pops.join(' + ')} pops that wait`;
  const threads = [
    ...pushes.map((count, self) => calls(count, () => ({ name: 'push', args: [next++, self] }))),
    ...pops.map((count, self) => calls(count, () => ({ name: 'pop', args: [self] }))),
  ];
  const program = { name, driver: 'ring-waiting', threads, model };
  return { ...planned(subject, setting, tier, program, capacity), spurious: true };
}

/** Each change wakes one thread: no item and no room may be left while another one sleeps. `filled`: items at the start. */
function wakingOne(subject: Subject, pushes: number[], pops: number[], filled: number): Draft {
  const { program, tier } = sleepers(subject, pushes, pops, 'full');
  subject.spec.pushMany(program.regions.words.initial, 0, Int32Array.of(8, 9), 0, filled);
  return {
    tier,
    maySample: true,
    program: {
      ...program,
      name: `${program.name}, wake-ups for one, ${filled} items before`,
      driver: 'ring-waking-one',
      regions: { ...program.regions, data: { ...program.regions.data, initial: Int32Array.of(0, 0, 0, 0, CAPACITY) } },
      model: always(1),
    },
  };
}

/**
 * Items that are not flushed may become visible late but in order; a flush makes them visible. No waiting thread misses
 * them.
 */
function heldBack(subject: Subject): Draft[] {
  const push = (value: number): Call => ({ name: 'tryPush', args: [value, 0] });
  const pop: Call = { name: 'tryPop', args: [0] };
  const program = {
    name: '3 pushes and a flush, 3 pops, items held back',
    driver: 'ring',
    threads: [
      [push(1), push(2), push(3), { name: 'flush', args: [0] }],
      [pop, pop, pop],
    ],
    model: withheldFifo(CAPACITY_HELD_BACK),
  };
  const more = CAPACITY_HELD_BACK + 1;
  return settingsOf(subject.spec, CAPACITY_HELD_BACK).flatMap((setting) => [
    neverBlocked(planned(subject, setting, 'quick', program, CAPACITY_HELD_BACK), subject),
    ...(setting === PLAIN ? [sleepers(subject, [more], [more], 'full', setting, CAPACITY_HELD_BACK)] : []),
  ]);
}

/** A producer with few unread items needs no flush: every thread must finish. */
function unflushed(subject: Subject): Draft {
  const items = UNREAD + CAPACITY_HELD_BACK / 4 + 1;
  const program = {
    name: `${items} pushes without a flush, ${UNREAD} unread at most, as many pops that wait`,
    driver: 'ring-unflushed',
    threads: [
      [{ name: 'feed', args: [items, UNREAD, 0] }],
      Array.from({ length: items }, (_, i) => ({ name: 'take', args: [i + 1, 0] })),
    ],
    model: always(1),
  };
  return planned(subject, PLAIN, 'quick', program, CAPACITY_HELD_BACK);
}

function calls(count: number, make: () => Call): Call[] {
  return Array.from({ length: count }, make);
}

/** The number of threads that pop. */
function consumersOf(threads: Program['threads']): number {
  return threads.filter((made) => made.some(({ name }) => /pop/i.test(name))).length;
}

function modelOf(spec: RingSpec, consumers: number, capacity = CAPACITY): Model {
  if (spec.overflow === 'overwrite') return latestValue;
  if (spec.delivery === 'all') return broadcast(capacity, consumers);
  return fifo({ capacity, refusals: spec.refusals === 'exact' ? 'exact' : 'when-overlapped' });
}

/** Like `modelOf`, but a batch that overlaps other operations may move fewer items. */
function batchModelOf(spec: RingSpec, consumers: number, capacity = CAPACITY): Model {
  if (spec.batches === 'one-by-one') return oneByOne(modelOf(spec, consumers, capacity));
  if (spec.delivery === 'all') return modelOf(spec, consumers, capacity);
  return fifo({ capacity, refusals: 'when-overlapped' });
}

/** If the ring is not blocking, all threads must finish even if one crashes at any step. */
function neverBlocked(made: Draft, { spec }: Subject): Draft {
  return spec.progress === 'blocking' ? made : { ...made, crashes: 1, lockFree: true };
}

/** Creates the ring for the program's number of consumers. */
function planned({ spec }: Subject, setting: Setting, tier: Tier, program: Core, capacity = CAPACITY): Draft {
  const consumers = consumersOf(program.threads);
  return {
    program: {
      driver: spec.publishes === 'several' ? 'ring-flushed' : 'ring',
      regions: {
        words: structure(spec, setting, { capacitySlots: capacity, consumers }),
        data: sharedWords(5),
      },
      resultText: ({ name }, result) => (name === 'popMany' ? `[${unpackItems(result).join(', ')}]` : String(result)),
      privateWords: BATCH,
      ...(program.finally ? {} : { model: modelOf(spec, consumers) }),
      ...program,
      name: `${program.name}${setting.note}`,
    },
    tier,
    ...(spec.otherSide === 'lock' ? { spurious: true } : {}),
  };
}
