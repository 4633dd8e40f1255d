/** A thread publishes the items that a ring withholds before it waits at, or signals through, any other object. */
import assert from 'node:assert/strict';
import {
  type Action,
  crash,
  during,
  type Library,
  note,
  type Row,
  table,
  untilAsleep,
  untilDone,
  untilNoted,
} from './_table.ts';

function objects({ ring, channel, semaphore, latch, barrier, condition, mutex }: Library) {
  return {
    gate: semaphore(1),
    items: ring({ algorithm: 'spsc-batched', capacity: 8 }),
    messages: channel({ capacity: 64 }),
    permits: semaphore(0),
    done: latch(1),
    phase: barrier(2),
    changed: condition(mutex({ threads: 2 })),
  };
}
type Objects = ReturnType<typeof objects>;
type Call = (objects: Objects) => unknown;

const call =
  (action: Call): Action<Objects> =>
  ({ object }) =>
    action(object);

/** The second item is withheld. */
const push = call(({ items }) => items.push(1) && items.push(2));
const pop = call(({ items }) => assert.deepEqual([items.pop(), items.pop()], [1, 2]));

/** The producer stays busy, so that no microtask publishes for it. */
function after(action: Call, answer: Call = () => {}): Row<Objects> {
  return [{ producer: [push, call(action), untilDone('consumer')], consumer: [pop, call(answer)] }];
}

export default table('withheld items', objects, {
  'are published by send': after(({ messages }) => messages.send(1)),
  'are published by release': after(({ permits }) => permits.release()),
  'are published by countDown': after(({ done }) => done.countDown()),
  'are published by notifyAll': after(({ changed }) => changed.notifyAll()),
  'are published by leaving another object': after(({ done }) => done.leave()),
  'are published by a blocking wait': after(
    ({ done }) => done.wait(),
    ({ done }) => done.countDown(),
  ),
  'are published by an async wait': [
    {
      producer: [
        push,
        during(
          call(({ done }) => done.waitAsync()),
          untilDone('consumer'),
        ),
      ],
      consumer: [pop, call(({ done }) => done.countDown())],
    },
  ],
  'are published by select': [
    {
      producer: [
        push,
        during<Objects>(({ library, object }) => library.select([object.messages]), untilDone('consumer')),
      ],
      consumer: [pop, call(({ messages }) => messages.close())],
    },
  ],
  'are published before a thread that crashes returns its permit': [
    {
      producer: [call(({ gate }) => gate.guard()), note('holds'), push, crash],
      consumer: [
        untilNoted('producer'),
        call(({ gate, items }) => gate.acquire() && assert.deepEqual([items.tryPop(), items.tryPop()], [1, 2])),
      ],
    },
  ],
  'are published by the last arrival at a barrier': [
    {
      producer: [push, untilAsleep('consumer'), call(({ phase }) => phase.wait()), untilDone('consumer')],
      consumer: [call(({ phase }) => phase.wait()), pop],
    },
  ],
});
