import assert from 'node:assert/strict';
import { simulatedAtomics } from '../../../src/check/js/atomics.ts';
import { READY } from '../../../src/library/control.ts';
import {
  type Action,
  afterExit,
  type Library,
  TIMED,
  table,
  terminate,
  together,
  UNATTENDED,
  unlessAborted,
  untilAsleep,
  untilDone,
  untilNoted,
  WATCHED,
} from './_table.ts';

function queues({ ring, channel }: Library) {
  return {
    numbers: ring({ capacity: 2, requireClose: true }),
    messages: channel<number>({ capacity: 64, consumers: 2 }),
  };
}
type Step = Action<ReturnType<typeof queues>>;

const push =
  (item: number): Step =>
  ({ object }) =>
    object.numbers.push(item);
const send =
  (item: number): Step =>
  ({ object }) =>
    object.messages.send(item);
const close: Step = ({ object }) => {
  object.numbers.close();
  object.messages.close();
};

const select: Step = async ({ library, object, note }) =>
  note((await library.select([object.numbers, object.messages]))?.value ?? 'end');
const selectFails: Step = (context) =>
  assert.rejects(async () => select(context), { code: 'ERR_CROSSCORE_THREAD_ENDED' });
const receive: Step = async ({ object, note }) => note(await object.messages.receiveAsync());
const selectOrPop: Step = async (context) => {
  const { library, object, note } = context;
  const hasSelected = await unlessAborted(context, async (options) =>
    note((await library.select([object.numbers], options))?.value),
  );
  if (!hasSelected) note(await object.numbers.popAsync());
};
const nothingWaits: Step = async ({ object, delay }) => {
  await delay(250);
  assert.equal(simulatedAtomics.notify(object.messages.control, READY), 0);
};

/** What all threads together must note, in ascending order. */
function gets(...expected: unknown[]) {
  return { verify: (notes: object) => assert.deepEqual(Object.values(notes).flat().sort(), expected) };
}

export default table('select', queues, {
  'either queue wakes it': [{ a: [push(1)], b: [send(2)], consumer: [select, select] }, gets(1, 2)],
  'reuses the wait of the last call': [
    {
      producer: [untilAsleep('consumer'), push(1), untilNoted('consumer'), send(2), push(3)],
      consumer: [select, select, select],
    },
    gets(1, 2, 3),
  ],
  'ends when all are closed': [{ producer: [push(1), close], consumer: [select, select] }, gets(1, 'end')],
  'two calls of one thread': [{ producer: [push(1), send(2)], consumer: [together(select, select)] }, gets(1, 2)],
  'behind another call': [{ producer: [send(1), send(2)], consumer: [together(receive, select)] }, gets(1, 2)],
  'beside another consumer': [{ producer: [send(1), send(2)], a: [select], b: [receive] }, gets(1, 2)],
  'an abort loses no item': [
    { producer: [push(1)], consumer: [selectOrPop] },
    { ...TIMED, ...gets(1) },
  ],
  'leaves no wait behind after a tick': [
    { producer: [untilAsleep('consumer'), push(1)], consumer: [select, untilDone('producer'), nothingWaits] },
    WATCHED,
  ],
  'finds that a producer is dead': [
    {
      producer: [push(1), untilNoted('consumer'), terminate],
      main: [afterExit('producer')],
      consumer: [({ object }) => object.messages.tryReceive(), select, untilNoted('main'), selectFails],
    },
    { isUnattended: true },
  ],
  'a producer dies while it sleeps': [
    {
      producer: [push(1), untilNoted('consumer'), untilAsleep('consumer'), terminate],
      consumer: [select, selectFails],
    },
    UNATTENDED,
  ],
});
