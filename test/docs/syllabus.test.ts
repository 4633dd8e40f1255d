import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { CHARTS } from '../../scripts/sync/lessons/figures.ts';
import { NETWORK_CHARTS } from '../../scripts/sync/lessons/network/figures.ts';
import { CORE_PATH } from '../../src/course/core-path.ts';
import { findLessons } from '../../src/course/lessons.ts';
import { questionsOf } from '../../src/course/predict/find.ts';
import { anchor } from '../../src/io/markdown-table.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { withSlashes } from '../on-this-system.ts';

/** Each pair is one problem, on shared memory and on a network. */
const TWINS: readonly (readonly [string, string])[] = [
  ['0.1', '6.1'],
  ['5.1', '10.1'],
  ['1.1', '3.1'],
  ['5.4', '2.2'],
  ['5.2', '8.2'],
  ['6.2', '6.3'],
  ['2.3', '11.3'],
  ['13.1', '13.3'],
  ['13.2', '9.2'],
];
const UNPAIRED = CORE_PATH.filter((id) => !TWINS.flat().includes(id));

const labs = join(PROJECT, 'labs');
const syllabus = readFileSync(join(labs, 'README.md'), 'utf8');
const forTeachers = readFileSync(join(labs, 'teachers.md'), 'utf8');
const sectionOf = (heading: string) => (syllabus + forTeachers).split(`# ${heading}\n`)[1].split('\n#')[0];

test('the syllabus has every lab and every exercise', () => {
  const handouts = globSync(['*/README.md', '**/exercises/*/README.md'], { cwd: labs }).map(withSlashes);
  expect(handouts.length).toBeGreaterThan(20);
  expect(handouts.filter((path) => !syllabus.includes(`](${path})`) && !syllabus.includes(`]: ${path}\n`))).toEqual([]);
});

const exercises = globSync('**/exercises/*/exercise.ts', { cwd: labs }).map((file) => {
  const text = readFileSync(join(labs, file), 'utf8');
  const [, id] = /^ {2}id: '(.+)',$/m.exec(text) ?? [];
  const [, stated] = /^ {2}minutes: (\d+),$/m.exec(text) ?? [];
  return {
    id,
    stated: Number(stated),
    isCore: CORE_PATH.includes(id),
    folder: dirname(file),
    hasThreads: /^ {2}threads: /m.test(text),
  };
});
const minutes = new Map(exercises.map(({ id, stated }) => [id, stated]));
const core = exercises.filter(({ isCore }) => isCore);
const optional = exercises.filter(({ isCore }) => !isCore);
const idsOf = (some: typeof exercises) => some.map(({ id }) => id).sort();

/** The exercises that the given columns of a section's table link to. */
function idsIn(heading: string, ...columns: number[]) {
  const section = sectionOf(heading);
  const rows = section.split('\n').filter((line) => /^\| \d/.test(line));
  const cells = rows.flatMap((row) => columns.map((column) => row.split('|')[column]));
  return [...cells.join().matchAll(/\[(\d+\.\d+)\]/g)].map(([, id]) => id).sort();
}

test('the syllabus agrees with the list on the core path and on the hours', () => {
  expect(idsIn('Syllabus', 3)).toEqual(idsOf(core));
  expect(idsIn('Syllabus', 4)).toEqual(idsOf(optional));
  const hours = (some: typeof exercises) => Math.round(some.reduce((sum, { stated }) => sum + stated, 0) / 60);
  expect(syllabus).toContain(`which take about ${hours(core)} hours`);
  expect(syllabus).toContain(`All ${exercises.length} exercises take about ${hours(exercises)} hours`);
});

test('the syllabus lists the core path in order', () => {
  const listed = [...sectionOf('The core path').matchAll(/^\d+\. .*\[(\d+\.\d+)\]/gm)].map(([, id]) => id);
  expect(listed).toEqual(CORE_PATH);
  expect(syllabus).toContain(`these ${CORE_PATH.length} exercises`);
});

describe('a term', () => {
  const weeks = Array.from(sectionOf('A term').match(/^\| \d.*/gm) ?? [], (row) => {
    const [, lesson, inClass, homework, extra, predicted, twin] = row.split('|');
    return { lesson, work: inClass + homework + extra, predicted, twin };
  });
  const lessonWeek = (number: string) => weeks.findIndex(({ lesson }) => lesson.includes(`lessons/${number}-`));
  const workWeek = (id: string) => weeks.findIndex(({ work }) => work.includes(`[${id}]`));

  test('takes the lessons in order', () => {
    const numbers = [...sectionOf('A term').matchAll(/lessons\/(\d+)-/g)].map(([, number]) => Number(number));
    expect(numbers).toEqual(numbers.toSorted((a, b) => a - b));
  });

  test('has the order of the core path', () => {
    const assigned = weeks.flatMap(({ work }) => Array.from(work.matchAll(/\[(\d+\.\d+)\]/g), ([, id]) => id));
    expect(assigned.filter((id) => CORE_PATH.includes(id))).toEqual(CORE_PATH);
  });

  test('has no exercise before the lessons that its handout opens with', () => {
    for (const { id, folder } of exercises) {
      const [opening] = readFileSync(join(labs, folder, 'README.md'), 'utf8').split('\n## ');
      for (const [, number] of opening.matchAll(/lessons\/(\d+)-/g))
        expect(workWeek(id), id).toBeGreaterThanOrEqual(lessonWeek(number));
    }
  });

  test('collects the predictions of a lab before a lesson shows its chart', () => {
    for (const [figure, { lab }] of Object.entries({ ...CHARTS, ...NETWORK_CHARTS })) {
      const soFar = weeks.slice(0, lessonWeek(figure.split('-')[0]) + 1);
      expect(soFar.map(({ predicted }) => predicted).join(), figure).toContain(`[${lab}]`);
    }
  });

  test('recalls the twin of an exercise from an earlier week', () => {
    for (const [first, second] of TWINS) {
      expect(workWeek(second), second).toBeGreaterThanOrEqual(workWeek(first));
      if (workWeek(second) > workWeek(first)) expect(weeks[workWeek(second)].twin).toContain(`[${first}]`);
    }
  });
});

test.each(
  TWINS.flatMap(([a, b]) => [
    [a, b],
    [b, a],
  ]),
)('%s opens with a diagram, and names its twin %s', (id, twin) => {
  const folderOf = (wanted: string) => exercises.find((exercise) => exercise.id === wanted)?.folder ?? '';
  const [opening] = readFileSync(join(labs, folderOf(id), 'README.md'), 'utf8').split('\n## ');
  expect(opening).toMatch(/^```\n[^`]*[─━│]/m);
  expect(/^\*\*Twin .+?\*\*\s\[.+?\]\((.+?)\)/m.exec(opening)?.[1]).toContain(`/${basename(folderOf(twin))}/`);
});

test.each(UNPAIRED)('%s opens with a diagram and a twin, and is in the five-week plan', (id) => {
  const folder = exercises.find((exercise) => exercise.id === id)?.folder ?? '';
  const [opening] = readFileSync(join(labs, folder, 'README.md'), 'utf8').split('\n## ');
  expect(opening).toMatch(/^```\n[^`]*[─━│][\s\S]*^\*\*Twin on the network:\*\* \[/m);
  expect(idsIn('Five weeks on threads', 2, 3)).toContain(id);
});

test.each(['Five weeks on threads', 'A term'])('the exercises of each session of "%s" fit into 90 minutes', (plan) => {
  const sessions = sectionOf(plan).match(/^\| \d.*/gm) ?? [];
  expect(sessions.length).toBeGreaterThan(4);
  for (const session of sessions) {
    const ids = [...session.split('|')[2].matchAll(/\[(\d+\.\d+)\]/g)].map(([, id]) => id);
    expect(
      ids.reduce((sum, id) => sum + (minutes.get(id) ?? Number.NaN), 0),
      session,
    ).toBeLessThanOrEqual(90);
  }
});

test.each(['One day', 'A term'])('the plan "%s" includes pinning', (heading) => {
  expect(sectionOf(heading)).toMatch(/^\|.*pinning/m);
});

test('the steps of one class fill 90 minutes, and run the command that predict asks for', async () => {
  const plan = sectionOf('One class of 90 minutes');
  const steps = [...plan.matchAll(/^\| (\d+)–(\d+) \|/gm)];
  expect([...steps.map(([, from]) => from), '90']).toEqual(['0', ...steps.map(([, , to]) => to)]);
  const [{ command }] = (await questionsOf('ringbuf')).rounds;
  expect(plan).toContain(command.replaceAll('"', ''));
});

/** The exercises, labs and lessons that a plan links to or runs, as `exercise page` names them. */
function usedIn(plan: string): string[] {
  const names = (pattern: RegExp, prefix = '') => Array.from(plan.matchAll(pattern), ([, name]) => prefix + name);
  const used = [
    ...names(/(?:\[|exercise -- )(\d+\.\d+)/g),
    ...names(/(?:lab \[|npm run lab:|predict (?=[\w-]+`))([\w-]+)/g, 'lab:'),
    ...names(/lesson (\d+)/gi, 'lesson:'),
  ];
  return [...new Set(used)].sort();
}

/** The exercises, labs and lessons that a plan's command `exercise page` or `exercise grade` names. */
function namedBy(plan: string, command: string): string[] {
  const [, words] = new RegExp(`^npm run exercise -- ${command} \\S+ (.+?) --`, 'm').exec(plan) ?? [];
  return words.split(' ').sort();
}

describe('the class of 90 minutes', () => {
  const [, plan] = /^## One class of 90 minutes\n(.+?)^## /ms.exec(forTeachers) ?? [];

  test('has a page with every exercise, lab and lesson that it uses', () => {
    expect(namedBy(plan, 'page')).toEqual(usedIn(plan));
  });

  test('grades the exercise and the lab that the students work on', () => {
    const steps = plan.match(/^\| \d+–\d+ \| (?!You ).*/gm) ?? [];
    expect(namedBy(plan, 'grade')).toEqual(usedIn(steps.join('\n')).filter((name) => !name.startsWith('lesson:')));
  });

  test('has one prediction for each discussion, whose question is on a slide of its lessons', () => {
    const lessons = findLessons().filter(({ number }) => namedBy(plan, 'page').includes(`lesson:${number}`));
    const slides = lessons.flatMap(({ path }) => readFileSync(path, 'utf8').match(/^<!-- slide: .*/gm) ?? []);
    const predictions = Array.from(plan.matchAll(/\| “(.+\?)” \| \d+\. /g), ([, question]) => question.toLowerCase());
    expect(predictions).toHaveLength(plan.match(/^\| \d+–\d+ \|/gm)!.length);
    for (const question of predictions) expect(slides.join('\n').toLowerCase()).toContain(question);
  });

  test('lets students predict the four rings of its slide, and nothing else', async () => {
    const [{ asked, command }, next] = (await questionsOf('ringbuf')).rounds;
    const lesson = readFileSync(join(labs, 'lessons/5-without-locks.md'), 'utf8');
    const [, ...changed] = Array.from(lesson.matchAll(/^\| `(spsc-[\w-]+)`/gm), ([, ring]) => ring);
    expect([...new Set(asked.map(({ question }) => question.text))].join().match(/spsc-[\w-]+/g)).toEqual(changed);
    // With the same command, predict would go on to the next round before the run.
    expect(next.command).not.toBe(command);
  });

  test('gives the first counter the minutes that its handout states', () => {
    const [, from, to] = /^\| (\d+)–(\d+) \| The first counter of \[5\.1\]/m.exec(plan) ?? [];
    const handout = readFileSync(join(labs, 'counters/exercises/5.1-six-counters/README.md'), 'utf8');
    const [, stated] = /The first counter alone takes (\d+) minutes/.exec(handout) ?? [];
    expect(Number(to) - Number(from)).toBeGreaterThanOrEqual(Number(stated));
  });
});

test('the class shows the slides that it names, explains its terms on them, and answers each discussion', () => {
  const plan = sectionOf('One class of 90 minutes');
  const steps = plan.matchAll(
    /present (three|four) slides of \[lesson (\d+)\]\((.+?)#.*?\*(.+?)\*.*?\*(.+?)\*.*?slide (\d+)/g,
  );
  let projected = '';
  for (const [, count, lesson, path, first, last, number] of steps) {
    expect(plan).toContain(`lesson:${lesson} `);
    const slides = readFileSync(join(labs, path), 'utf8').split(/^#+ /m);
    const shown = slides.slice(Number(number)).slice(0, count === 'three' ? 3 : 4);
    expect([shown[0], shown.at(-1)].map((slide) => slide?.split('\n')[0])).toEqual([first, last]);
    projected += shown.flatMap((slide) => slide.match(/^(?:\| |<!-- term: ).*/gm) ?? []).join('\n');
  }
  for (const term of ['ring', 'padding', 'cached index', 'batch', 'round trip', 'stream', 'socket', 'lock', 'barrier'])
    expect(projected.toLowerCase()).toContain(term);
  const answered = sectionOf('Answers to the discussions').match(/^\d+\. /gm);
  expect(plan.match(/(?<=\| )\d+\. /g)).toEqual(answered);
});

test('the class plans require only the core path, and a term has all of it, logical clocks and Raft', () => {
  expect(idsIn('A term', 2, 3)).toEqual([...idsOf(core), '4.2', '4.3', '12.1'].sort());
  expect(idsOf(core)).toEqual(
    expect.arrayContaining([
      ...idsIn('One class of 90 minutes', 2),
      ...idsIn('One day', 2),
      ...idsIn('Five weeks on threads', 2, 3),
    ]),
  );
});

test.each(['Lessons', 'A term'])('"%s" links to every lesson', (heading) => {
  const lessons = globSync('lessons/*.md', { cwd: labs }).map(withSlashes);
  expect(lessons.filter((path) => !sectionOf(heading).includes(`](${path})`))).toEqual([]);
});

test('every core exercise has a lesson', () => {
  const lessons = globSync('lessons/*.md', { cwd: labs }).map((path) => readFileSync(join(labs, path), 'utf8'));
  expect(CORE_PATH.filter((id) => !lessons.some((text) => text.includes(`/exercises/${id}-`)))).toEqual([]);
  expect(CORE_PATH.filter((id) => !sectionOf('Lessons').includes(`[${id}]`))).toEqual([]);
});

test('the syllabus names the exercises that run on threads', () => {
  const [, listed] = /In (.+), add `--threads`/.exec(syllabus) ?? [];
  expect(listed.split(/, | and /).sort()).toEqual(idsOf(exercises.filter(({ hasThreads }) => hasThreads)));
});

test('the common mistakes have a row for every exercise, with its minutes', () => {
  for (const [id, stated] of minutes) expect(forTeachers).toContain(`\n| [${id}] | ${stated} | `);
});

test('the plan for one day gives each exercise at least its minutes', () => {
  const starts = [...forTeachers.matchAll(/^\| (\d+):(\d+) \| (?:\[([\d.]+)\])?/gm)];
  const day = starts.slice(0, -1).map(([, hour, minute, id], i) => ({
    id,
    given: (Number(starts[i + 1][1]) - Number(hour)) * 60 + Number(starts[i + 1][2]) - Number(minute),
  }));
  const slots = day.filter(({ id }) => id !== undefined);
  expect(slots.length).toBeGreaterThan(6);
  for (const { id, given } of slots) expect(given, id).toBeGreaterThanOrEqual(minutes.get(id) ?? Number.NaN);
});

test('the table of topics has every section of the notes, and every short link has its target', () => {
  const sections = globSync('notes/*.md', { cwd: labs }).flatMap((path) =>
    [...readFileSync(join(labs, path), 'utf8').matchAll(/^## (.+)$/gm)].map(
      ([, title]) => `](${withSlashes(path)}#${anchor(title)})`,
    ),
  );
  expect(sections.length).toBeGreaterThan(15);
  expect(sections.filter((link) => !syllabus.includes(link))).toEqual([]);
  for (const page of [syllabus, forTeachers]) {
    const short = [...page.matchAll(/\[([\w.-]+)\](?![(:])/g)].map(([, label]) => label);
    expect(short.filter((label) => !page.includes(`\n[${label}]: `))).toEqual([]);
  }
});
