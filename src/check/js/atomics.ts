/** `Atomics` for the code under test, on all integer views of simulated memory. */
import { type Kind, readEvent, UPDATES } from './history.ts';
import { fitted } from './memory.ts';
import { running } from './running.ts';
import { VIEW_TYPES, type View, viewBehind } from './views.ts';

const OUTCOMES = ['ok', 'timed-out'];
const INTEGER_TYPES = new Set<unknown>(VIEW_TYPES.filter(({ name }) => !/Float|Clamped/.test(name)));

function cellOf(view: View, index: number): number {
  if (!INTEGER_TYPES.has(view.type)) throw new TypeError('Atomics need an integer typed array.');
  const at = Math.trunc(index) || 0;
  if (!view.has(at)) throw new RangeError('Invalid atomic access index');
  running().lastIndex = at;
  return running().cellAt(view.buffer.id, view.byteOffset + at * view.size, view.size);
}

/** An argument as the cell would hold it. Like the real function, it rejects a BigInt for a number and vice versa. */
function toCell({ element, size }: View, value: number): number {
  element[0] = value;
  return size === 8 ? running().memory.idOfBigInt(BigInt(element[0])) : fitted(element[0], size);
}

function fromCell({ element, size }: View, value: number): number {
  element[0] = size === 8 ? (running().memory.bigIntOf(value) as unknown as number) : value;
  return element[0];
}

function update(kind: Kind, view: View, index: number, value: number, operand = 0): number {
  return running().perform({ kind, cell: cellOf(view, index), value: toCell(view, value), operand });
}

function waitableCell(view: View, index: number): number {
  if (!/^(?:Int32|BigInt64)Array$/.test(view.type?.name ?? ''))
    throw new TypeError('Atomics.wait and Atomics.notify need an Int32Array or a BigInt64Array.');
  return cellOf(view, index);
}

/** Returns the task that the end of the wait makes ready, or the result if there is no wait. */
function beginWait(
  name: 'wait' | 'waitAsync',
  view: View,
  index: number,
  value: number,
  timeoutMs = Number.NaN,
): number | string {
  const task = running().newTask();
  const timeoutUs = Number.isNaN(+timeoutMs) ? Number.POSITIVE_INFINITY : Math.max(0, Math.ceil(1000 * timeoutMs));
  const cell = waitableCell(view, index);
  const wait = { kind: 'wait', cell, value: toCell(view, value), operand: timeoutUs, task, detail: name } as const;
  if (running().perform(wait) === 0) return 'not-equal';
  return timeoutUs === 0 ? 'timed-out' : task;
}

type Model = (view: View, index: number, first: number, second: number) => unknown;

const MODELS: Readonly<Record<string, Model>> = {
  ...Object.fromEntries(
    UPDATES.map((kind): [string, Model] => [kind, (view, at, value) => fromCell(view, update(kind, view, at, value))]),
  ),
  load: (view, index) => fromCell(view, running().perform({ kind: 'load', cell: cellOf(view, index) })),
  store(view, index, value) {
    update('store', view, index, value);
    return view.size === 8 ? BigInt(value) : Math.trunc(value) || 0;
  },
  compareExchange: (view, index, expected, value) =>
    fromCell(view, update('compareExchange', view, index, value, toCell(view, expected))),
  notify: (view, index, count = Number.POSITIVE_INFINITY) =>
    running().perform({ kind: 'notify', cell: waitableCell(view, index), value: Math.max(0, Math.trunc(count) || 0) }),
  wait(...args) {
    const task = beginWait('wait', ...args);
    return typeof task === 'string' ? task : OUTCOMES[readEvent(running().perform({ kind: 'sleep', task })).flag];
  },
  waitAsync(...args) {
    const task = beginWait('waitAsync', ...args);
    if (typeof task === 'string') return { async: false, value: task };
    const { promise, resolve } = Promise.withResolvers<string>();
    running().asyncWaits++;
    running().onTask(task, (flag) => {
      running().asyncWaits--;
      resolve(OUTCOMES[flag]);
    });
    return { async: true, value: promise };
  },
};

/** On memory that is not shared, each function is the real one. */
export const simulatedAtomics = {
  ...Object.fromEntries(
    Object.entries(MODELS).map(([name, model]) => [
      name,
      (array: unknown, index: number, first: number, second: number) => {
        const view = viewBehind(array);
        return view ? model(view, index, first, second) : Reflect.get(Atomics, name)(array, index, first, second);
      },
    ]),
  ),
  isLockFree: Atomics.isLockFree,
  pause(): void {},
} as unknown as typeof Atomics;

/** A plain read or an atomic load that is marked `[racy: NAME]`. */
export function racyRead(array: Int32Array, index: number): number {
  const view = viewBehind(array);
  return view ? fromCell(view, running().perform({ kind: 'racyRead', cell: cellOf(view, index) })) : array[index];
}
