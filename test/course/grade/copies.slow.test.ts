import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findCopies } from '../../../src/course/grade/copies.ts';
import { stubOf } from '../../../src/course/stub.ts';
import { exerciseOf } from '../variants.ts';

async function copiesOf(id: string, write: (solution: string, stub: string) => Record<string, string>) {
  const found = await exerciseOf(id);
  const text = readFileSync(found.solution, 'utf8');
  const texts = Object.entries(write(text, stubOf(id, { path: found.solution, text }, null)));
  return findCopies(
    texts.map(([student, own]) => ({
      student,
      found,
      submitted: { origin: '', main: 'a.ts', files: new Map([['a.ts', own]]) },
    })),
  );
}

const disguised = (text: string): string =>
  text
    .replaceAll(/\/\/.*|\/\*[\s\S]*?\*\//g, '')
    .replaceAll(/\b(head|tail|capacity|HEAD|TAIL|SLOTS|next)\b/g, 'my_$1')
    .replaceAll(/^( +)const /gm, '\t$1let  ')
    .replaceAll(';\n', '\r\n\r\n');

/** A ring with a spare slot, in the stub's holes. */
function spareSlot(stub: string): string {
  const holes = [
    'return (SLOTS + capacity + 1) | 0;',
    'words[LENGTH] = capacity + 1;',
    `const next = ((words[TAIL] + 1) | 0) % words[LENGTH]; if (next === Atomics.load(words, HEAD)) return false;
     words[SLOTS + words[TAIL]] = value; Atomics.store(words, TAIL, next); return true;`,
    `if (words[HEAD] === Atomics.load(words, TAIL)) return false; into[at] = words[SLOTS + words[HEAD]];
     Atomics.store(words, HEAD, ((words[HEAD] + 1) | 0) % words[LENGTH]); return true;`,
    'return ((words[TAIL] - words[HEAD] + words[LENGTH]) | 0) % words[LENGTH];',
  ];
  return `const HEAD = 0, TAIL = 32, LENGTH = 64, SLOTS = 96;\n${stub.replaceAll(/throw new Error.*/g, () => holes.shift()!)}`;
}

test('copies are found despite other names, comments, layout and added code; stubs and own work are not', async () => {
  const { copies } = await copiesOf('1.1', (solution, stub) => ({
    verbatim: solution,
    disguised: disguised(solution),
    padded:
      solution + Array.from({ length: 60 }, (_, n) => `function unused${n}(x) { return x * ${n} + ${n}; }`).join('\n'),
    idle: stub,
    lazy: stub,
    broken: 'export default {',
    ada: spareSlot(stub),
    bob: disguised(spareSlot(stub)),
  }));
  expect(copies.map(({ students, ofSolution }) => [students, ofSolution])).toEqual([
    [['verbatim', 'disguised', 'padded'], true],
    [['ada', 'bob'], false],
  ]);
});

test('one independent solution is like nothing', async () => {
  expect((await copiesOf('1.1', (_, stub) => ({ ada: spareSlot(stub) }))).copies).toEqual([]);
});

test('an exercise of a few lines is not checked', async () => {
  expect(await copiesOf('0.1', (solution) => ({ ada: solution, bob: solution }))).toEqual({
    copies: [],
    tooShort: ['0.1'],
  });
});

test("files that are nested too deeply do not hide the other students' copies", async () => {
  // Each overflow costs Node's type stripper a part of its stack, so it takes several to break it.
  const deep = Array.from({ length: 5 }, (_, at) => [`deep${at}`, `${'['.repeat(9000)}${at}${']'.repeat(9000)};`]);
  const { copies } = await copiesOf('1.1', (solution) => ({ ...Object.fromEntries(deep), bob: `${solution} // Bob` }));
  expect(copies).toMatchObject([{ students: ['bob'], ofSolution: true }]);
});
