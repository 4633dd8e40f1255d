import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { findLessons, lessonPrograms } from '../../src/course/lessons.ts';
import { sessionOf } from '../../src/course/schedule-rung.ts';

const lessons = findLessons();

test('the lessons are in numerical order', () => {
  expect(lessons.map(({ number }) => number).join()).toBe('0,1,2,3,4,5,6,7,8,9,10,11');
});

test.for(lessons.filter(({ programPath }) => programPath !== null))(
  'lesson $number: its program breaks, its repairs hold, and its listings run',
  async (lesson) => {
    const programs = await lessonPrograms(lesson);
    const called = new Set();
    for (const program of programs) {
      const session = sessionOf(program);
      const search = session.shortestFault();
      search.run(Number.POSITIVE_INFINITY);
      expect(search.way?.preemptions ?? (search.isComplete ? null : 'incomplete'), program.title).toBe(program.fewest);
      for (const { functions } of session.game.codes.flatMap(({ sites }) => sites))
        for (const name of functions) called.add(name);
    }
    expect(programs.slice(0, 2).map(({ fewest }) => fewest)).toEqual([expect.any(Number), null]);

    const markdown = readFileSync(lesson.path, 'utf8');
    const listings = [...markdown.matchAll(/^(?:<!-- listing (\S+) (.+) -->\n)?```ts$/gm)];
    // The other files have tests of their own.
    const names = listings
      .filter(([, file]) => file === `${basename(lesson.path, '.md')}.ts`)
      .flatMap(([, , listed]) => listed.split(' '));
    expect(names.length).toBeGreaterThan(1);
    expect(names.filter((name) => !called.has(name))).toEqual([]);
  },
);

test.for(lessons)('lesson $number has figures, and a short sentence for each slide', ({ path }) => {
  const markdown = readFileSync(path, 'utf8');
  expect(markdown.match(/^!\[/gm)?.length).toBeGreaterThanOrEqual(3);
  for (const [, heading, next] of markdown.matchAll(/^#+ (?!Summary|Step through it)(.+)\n\n(.*)/gm))
    expect(next, heading).toMatch(/^<!-- slide: (?:\S+ ){1,25}-->$/);
});

/** These words are in italics for emphasis. */
const EMPHASIZED = ['before', 'obliges', 'through'];

test('each term in italics is on its slide, or on an earlier one', () => {
  let projected = '';
  const missing: string[] = [];
  for (const { number, path } of lessons) {
    const [markdown] = readFileSync(path, 'utf8')
      .toLowerCase()
      .replaceAll(/^```[\s\S]*?^```/gm, '')
      .split('## summary');
    for (const section of markdown.split(/^(?=#)/m)) {
      projected += section.match(/^(?:#|\||<!-- (?:slide|term):).*/gm)?.join('\n');
      for (const [, term] of section.matchAll(/(?<!\*)\*(\w[^*\n]*)\*(?!\*)/g)) {
        const stem = term.replace(/(?:s|ly)$/, '');
        if (!projected.includes(stem) && !EMPHASIZED.includes(term)) missing.push(`${number}: ${term}`);
      }
    }
  }
  expect(missing).toEqual([]);
});
