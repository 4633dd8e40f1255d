import { expect, test } from 'vitest';
import { textWidth, wrapWidth } from '../../src/io/text-width.ts';

test('a path that is longer than a line is broken between its names, and no text is lost', () => {
  expect(wrapWidth('A reports/gallery/machine/locks-1: 5 runs', 20)).toEqual([
    'A reports/gallery/',
    'machine/locks-1: 5',
    'runs',
  ]);
  for (const word of ['a'.repeat(50), `/${'界'.repeat(30)}`, `${'界/'.repeat(9)}`])
    for (const columns of [2, 3, 10]) {
      const lines = wrapWidth(word, columns);
      expect(lines.join('')).toBe(word);
      expect(Math.max(...lines.map(textWidth))).toBeLessThanOrEqual(columns);
    }
});

test('each line keeps the indent of the text', () => {
  expect(wrapWidth('  one two three', 9)).toEqual(['  one two', '  three']);
});

test('flags and joined emoji take two columns, combining marks and colours none', () => {
  expect(['🇯🇵', '👩‍🔬', '❤️', 'e\u0301', '\x1b[1ma\x1b[22m'].map(textWidth)).toEqual([2, 2, 2, 1, 1]);
});
