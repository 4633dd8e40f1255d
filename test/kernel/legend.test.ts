import { expect, test } from 'vitest';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { Words } from '../../src/contract.ts';
import { legendError, valueText, wordText } from '../../src/kernel/legend.ts';
import { discover } from '../../src/kernel/registry.ts';
import { setUp } from '../../src/kernel/set-up.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { tinyRing } from '../tiny-ring.ts';

const { subjects } = await discover();

/** A word and its value as a trace prints them; `offset` is from a word of `layout`. */
function read(subject: string, word: string, offset: number, value: number): string {
  const spec = subjects.find(({ spec }) => spec.name === subject)?.spec;
  if (!spec) throw new Error(`Expected a subject ${subject}, found none.`);
  const initial: Words = new Int32Array(4096);
  setUp(spec, initial, { threads: 2, capacitySlots: 4, valueWords: 2, consumers: 1 } as never);
  const described = { initial, names: spec.layout, legend: spec.legend };
  const at = spec.layout[word] + offset;
  return `${wordText(described, at)} = ${valueText(described, at, value)}`;
}

test('words and values have the names that the literature uses', () => {
  expect(read('futex', 'STATE', 0, 2)).toBe('STATE = CONTENDED');
  expect(read('mcs', 'NODES', LINE_WORDS + 1, 1)).toBe('node 1 STATE = WAITING');
  expect(read('mcs', 'TAIL', 0, 0)).toBe('TAIL = NONE');
  expect(read('mcs', 'TAIL', 0, 3 * LINE_WORDS)).toBe('TAIL = node 1');
  expect(read('clh', 'TAIL', 0, 2 * LINE_WORDS)).toBe('TAIL = SENTINEL');
  expect(read('recoverable', 'STATE', 0, 0x40000002)).toBe('STATE = 2 + CONTENDED');
  expect(read('anderson', 'SLOTS', LINE_WORDS, 1)).toBe('slot 1 = OPEN');
  expect(read('anderson', 'SLOTS', 2 * LINE_WORDS, 0)).toBe('thread 0 = OUTSIDE');
  expect(read('treiber', 'TOP', 0, 3 * LINE_WORDS + 6)).toBe('TOP = node 2');
  expect(read('spsc-cached', 'SLOTS', 3, 7)).toBe('SLOTS+3 = 7');
});

test('a tagged pointer shows its node and its tag', () => {
  const legend = { pointers: ['TOP'], records: { node: { at: 1, length: 2, numberBits: 3 } } };
  expect(valueText({ initial: new Int32Array(16), names: { TOP: 0 }, legend }, 0, (5 << 3) | 2)).toBe('node 2 #5');
});

test('a legend that names unknown words, or one value twice, is rejected', async () => {
  expect(legendError({ STATE: 0 }, { values: { STAT: { FREE: 0 } } })).toContain("found 'STAT'");
  expect(legendError({ STATE: 0 }, { pointers: ['TAIL'] })).toContain("found 'TAIL'");
  expect(legendError({ STATE: 0 }, { values: { STATE: { FREE: 0, HELD: 0 } } })).toContain('one name for each value');
  const wrong = tinyRing().replace('freeRunning:', 'legend: { values: { STATE: { FREE: 0 } } },\n  freeRunning:');
  await expect(discover([temporaryFolder({ 'my-ring.ts': wrong })])).rejects.toThrow("found 'STATE': correct it");
});
