/** A user's files whose values record every call that only inspecting them could make. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../temporary-folder.ts';

/** A spy also throws, because the model checker writes no real file. */
const SPIES = `import { appendFileSync } from 'node:fs';
  const spy = (name) => () => {
    appendFileSync(new URL('calls.txt', import.meta.url), name + ' ');
    throw new Error(name + ' was called');
  };
  const METHODS = ['then', 'toJSON', 'toString', 'valueOf', 'entries', 'values', Symbol.iterator, Symbol.toPrimitive,
    Symbol.for('nodejs.util.inspect.custom')];
  function spied(object, getters = ['lazy', 'options', 'message', 'stack', 'splice', Symbol.toStringTag]) {
    for (const key of getters) Object.defineProperty(object, key, { get: spy(String(key)), enumerable: true });
    for (const key of METHODS) object[key] = spy(String(key));
    return object;
  }
  class Table extends Map {}
  class Data {}
  spied(Table.prototype, []);
  spied(Data.prototype);
  const data = () => Object.assign(new Data(), { table: new Table(), word: new Int32Array(new SharedArrayBuffer(4)) });`;

export const LOCK = `export const then = spy('then of the module');
  export default spied({ kind: 'lock', create: data, open: ({ word }) => spied({
    async lock() { while (Atomics.exchange(word, 0, 1)) Atomics.wait(word, 0, 1); },
    unlock() { Atomics.store(word, 0, 0); Atomics.notify(word, 0); },
  }) });`;

export const filesOf = (text: string) => ({ 'mine.mjs': SPIES + text, 'calls.txt': '' });
export const save = (text: string): string => join(temporaryFolder(filesOf(text)), 'mine.mjs');
export const callsBeside = (file: string): string => readFileSync(join(file, '../calls.txt'), 'utf8');
