/** The course's page keeps a student's work, survives any program, and can be used by everyone. */
import { once } from 'node:events';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { strToU8, zipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { findExercises } from '../../src/course/find.ts';
import { labsWithQuestions } from '../../src/course/predict/find.ts';
import { solvedStub, stubOf } from '../../src/course/stub.ts';
import { exerciseOf } from '../course/variants.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import {
  download,
  exercise,
  goTo,
  grade,
  LONG,
  load,
  PASS_ON,
  run,
  tokenRing,
  write,
  writeCourse,
} from './course-page.ts';
import { describeInBrowser, violationsOf } from './pages.ts';

const editorText = (page: Page): Promise<string | null> => page.locator('.cm-content').textContent();
const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name }).first().press('Enter');

async function withMistake(id: string, name: string): Promise<string> {
  const { exercise, solution } = await exerciseOf(id);
  const { replace } = exercise.mistakes.find((mistake) => mistake.name === name)!;
  const text = replace.reduce((changed, [old, by]) => changed.replace(old, by), readFileSync(solution, 'utf8'));
  return solvedStub({ path: solution, text }, null);
}

/** The page with its compressed parts unpacked, as letters and digits only: the bundler changes spaces and quotes. */
function contentOf(path: string): string {
  const text = readFileSync(path, 'utf8').replaceAll(/(?<="application\/gzip" id="\w+">)[^<]+/g, (packed) =>
    gunzipSync(Buffer.from(packed, 'base64')).toString(),
  );
  return lettersOf(text.replaceAll('\\n', ''));
}

const lettersOf = (text: string): string => text.replaceAll(/\W/g, '');

describeInBrowser("the course's page", ({ folder, visit }) => {
  let address = '';

  beforeAll(async () => {
    address = await writeCourse(folder(), 'course.html');
  }, LONG.timeout);

  test('it has at most 5 MB', () => {
    expect(statSync(join(folder(), 'course.html')).size).toBeLessThan(5e6);
  });

  test('without solutions, it has no code of a hole and no answer of a handout', LONG, async () => {
    await writeCourse(folder(), 'exam.html', '--no-solutions');
    const [whole, exam] = ['course.html', 'exam.html'].map((file) => contentOf(join(folder(), file)));
    const leaked: string[] = [];
    for (const { exercise, solution, handout } of await findExercises()) {
      const text = readFileSync(solution, 'utf8');
      const given = lettersOf(exercise.hints.join('') + stubOf(exercise.id, { path: solution, text }, null));
      const holes = [...text.matchAll(/\/\/ #hole .*\n([\s\S]*?)\/\/ #end/g)].map(([, code]) => lettersOf(code));
      // Shorter ones also occur by chance, and in the library's algorithms that the labs link to.
      const telling = holes.filter((code) => code.length > 60 && !given.includes(code));
      expect(telling.filter((code) => !whole.includes(code))).toEqual([]);
      const answers = /<details>[\s\S]*?^\d\. ([\w ,.]{40,})/m.exec(readFileSync(handout, 'utf8'))?.slice(1) ?? [];
      const fragments = exercise.mistakes.map(({ name, replace }) => `name${name}replace${replace[0][0]}`);
      leaked.push(...[...telling, ...answers, ...fragments].filter((one) => exam.includes(lettersOf(one))));
    }
    expect(leaked).toEqual([]);
  });

  test('it replaces no file but its own', async () => {
    const cwd = temporaryFolder({ 'index.html': 'mine' });
    expect(await exercise(cwd, 'page', 'index.html', '0.1')).toMatchObject({
      text: expect.stringMatching(/not\s+from\s+crosscore/),
    });
    expect(readFileSync(join(cwd, 'index.html'), 'utf8')).toBe('mine');
    expect(await exercise(cwd, 'page', '0.1')).toMatchObject({ code: 2 });
  });

  test("it has a teacher's own exercise, and needs --own-solutions if the grader runs the solution", LONG, async () => {
    const declaration = (expected: string): string => `import { caseStage, defineExercise } from 'crosscore/exercise';
import solution from './solution.ts';
export default defineExercise({ id: '20.1', title: 'Double', task: 'Double it.', minutes: 1, writes: 'program', hints: ['Add.'],
  stages: [caseStage({ name: 'two', property: 'It doubles.', check: ({ double }) => (double(2) === ${expected} ? null : 'No.') })] });`;
    const cwd = temporaryFolder({
      'exercises/20.1-double/exercise.ts': declaration('solution.double(2)'),
      'exercises/20.1-double/solution.ts':
        'export default {\n  double(x) {\n    // #hole double it\n    return 2 * x;\n    // #end\n  },\n};\n',
      'exercises/20.1-double/README.md': `# 20.1 Double

<img width=9 src="a%20b.svg"> ![](a%20b.svg) ![](lost.png) [Slides](slides.pdf) <!-- for teachers only -->
`,
      'exercises/20.1-double/a b.svg': '<svg xmlns="http://www.w3.org/2000/svg"/>',
    });
    const written = await exercise(cwd, 'page', 'own.html', 'exercises/20.1-double', '--own-solutions');
    expect(written.text.replaceAll(/\s+/g, ' ')).toContain('handout of 20.1 refers to: lost.png and slides.pdf.');
    expect(contentOf(join(cwd, 'own.html'))).not.toContain('forteachersonly');
    await visit(pathToFileURL(join(cwd, 'own.html')).href, {}, async (page) => {
      expect(await grade(page, 'export default { double: (x) => x + x };')).toMatch(/^Passed/);
      expect(await grade(page, 'export default { double: (x) => x };')).toBe('two: failed. No.');
      expect(await page.locator('.prose img[src^="data:image/svg"]').count()).toBe(2);
    });
    const { text } = await exercise(cwd, 'page', 'own.html', 'exercises/20.1-double');
    expect(text.replaceAll(/\s+/g, ' ')).toContain('solution.ts');
  });

  test('a syntax error is marked on its line', LONG, async () => {
    await visit(address, {}, async (page) => {
      expect(await grade(page, tokenRing('const x = ;'))).toContain('0.1-pass-it-on.ts:5: this is not TypeScript');
      expect(
        await page
          .locator('.cm-lintRange-error')
          .allTextContents()
          .then((parts) => parts.join('')),
      ).toBe('const x = ;');
      await press(page, 'Go to line 5');
      await page.keyboard.type('// ');
      expect(await editorText(page)).toContain('// const x = ;');
    });
  });

  test(
    'a program that never ends is stopped by the student or by the page, which then grades again',
    LONG,
    async () => {
      await visit(address, {}, async (page) => {
        await write(page, tokenRing("/^(a+)+$/.test('a'.repeat(80) + 'b');"));
        const verdict = page.locator('.bench .result');
        await page.keyboard.press('Control+Enter');
        await page.locator('.rungs .running').waitFor(LONG);
        await press(page, 'Stop');
        expect(await verdict.textContent()).toMatch(/^two nodes: no verdict.*stopped/);
        expect(await run(page)).toContain('60 s');
        expect(await grade(page, tokenRing(PASS_ON))).toMatch(/^Passed/);
      });
    },
  );

  test('on a web server, code and output stay text, and no program reaches the network', LONG, async () => {
    const asked: string[] = [];
    const server = createServer((request, response) => {
      asked.push(request.url ?? '');
      response.setHeader('content-type', 'text/html').end(readFileSync(join(folder(), 'course.html')));
    }).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const markup = `</pre></svg><img class="planted" src="${origin}/img"><b class="planted">`;
    await visit(`${origin}/course.html`, {}, async (page) => {
      const shown = `console.log('${markup}'); context.note('${markup}'); context.send(context.peers[0], { type: '${markup}', hops: '${markup}' });`;
      for (const code of [shown, `throw new Error('${markup}');`]) {
        await grade(page, tokenRing(code));
        expect(await page.locator('.bench .result, .evidence').allTextContents().then(String)).toContain(
          '<img class="planted"',
        );
        expect(await page.locator('.planted').count()).toBe(0);
      }
      // The rules reject `fetch` by its name, so this gets past them to test the policy.
      const request = `(() => {}).constructor('fetch("${origin}/fetch").catch(() => {}); import("${origin}/import").catch(() => {})')();`;
      expect(await grade(page, tokenRing(PASS_ON, request))).toMatch(/^Passed/);
    });
    expect(asked.filter((url) => url !== '/favicon.ico')).toEqual(['/course.html']);
  });

  test('work survives a newer build, another tab, starting over, and a move to another browser', LONG, async () => {
    const cwd = temporaryFolder();
    const archive = join(cwd, 'answers.zip');
    await visit(await writeCourse(cwd, 'course.html', '0.1'), {}, async (page) => {
      await grade(page, tokenRing(`${PASS_ON} // passes`));
      await press(page, 'Hint');
      await write(page, tokenRing('// größer 😀'));
      await writeCourse(cwd, 'course.html', '0.1', '3.1', '--no-solutions');
      await page.reload();
      await page.getByText('1 of 2 passed').waitFor();
      expect(await editorText(page)).toContain('// größer 😀');
      expect(await page.locator('.hints').textContent()).toContain('Hint 1 of 3');

      const other = await page.context().newPage();
      await other.goto(page.url());
      await write(other, tokenRing('// größer 😀 in another tab'));
      await page.locator('.cm-content').getByText('in another tab').waitFor();
      await download(page, archive);
      expect(await page.locator('header').textContent()).toContain('changed 0.1');

      await page.getByText('Earlier versions', { exact: true }).click();
      await press(page, 'Start over');
      expect(await editorText(page)).toContain('TODO 0.1');
      await press(page, /^Restore .* replaced/);
      expect(await editorText(page)).toContain('in another tab');
    });
    await visit(address, {}, async (page) => {
      await write(page, '// begun here');
      writeFileSync(join(cwd, 'cut.zip'), readFileSync(archive).subarray(0, 100));
      expect(await load(page, join(cwd, 'cut.zip'))).toContain('it is damaged');
      writeFileSync(join(cwd, '0.1-pass-it-on.ts'), '// é', 'latin1');
      expect(await load(page, join(cwd, '0.1-pass-it-on.ts'))).toMatch(/was not loaded.*not valid UTF-8/);
      expect(await editorText(page)).toBe('// begun here');
      page.once('dialog', (dialog) => dialog.accept());
      expect(await load(page, archive)).toMatch(/^Loaded 0\.1.*Earlier versions/);
      expect(await editorText(page)).toContain('// größer 😀 in another tab');
      await page.getByText('Earlier versions', { exact: true }).click();
      await press(page, /^Restore .* passed/);
      expect(await page.locator('.file .status').textContent()).toBe('passed');
      await page
        .getByRole('button', { name: /^Restore .* replaced/ })
        .last()
        .click();
      expect(await editorText(page)).toBe('// begun here');
    });
  });

  test('a result is marked as outdated while the file differs from the graded one', LONG, async () => {
    await visit(address, {}, async (page) => {
      const note = page.getByText('This result is for an earlier version');
      await write(page, tokenRing(PASS_ON));
      expect(await note.isVisible()).toBe(false);
      await run(page);
      await page.getByText('Earlier versions', { exact: true }).click();
      await press(page, 'Start over');
      expect(await note.isVisible()).toBe(true);
      await press(page, /^Restore .* passed/);
      expect(await note.isVisible()).toBe(false);
      await write(page, tokenRing(''));
      expect(await note.isVisible()).toBe(true);
      await run(page);
      expect(await note.isVisible()).toBe(false);
    });
  });

  test('each exercise keeps its own undo history while another one is open', LONG, async () => {
    await visit(address, {}, async (page) => {
      const undo = (): Promise<void> => page.locator('.cm-content').press('ControlOrMeta+z');
      await write(page, '// my work');
      await page.reload();
      await write(page, '');
      await goTo(page, '3.1');
      await undo();
      expect(await editorText(page)).not.toContain('// my work');
      await goTo(page, '0.1');
      await undo();
      expect(await editorText(page)).toBe('// my work');
    });
  });

  test.for([
    ['blocked', "Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('denied'); } })"],
    [
      'full',
      "for (let size = 2 ** 23; size >= 1; size /= 2) try { localStorage.setItem('x' + size, 'x'.repeat(size)); } catch {}",
    ],
  ])('it says so if the storage is %s, and the download still has the work', LONG, async ([, script]) => {
    const cwd = temporaryFolder();
    await visit(address, {}, async (page) => {
      await page.addInitScript(script);
      await page.reload();
      await write(page, tokenRing(PASS_ON));
      expect(await page.getByRole('alert').textContent()).toContain('does not save your work');
      await goTo(page, '3.1');
      await download(page, join(cwd, 'ada.zip'));
    });
    expect(await exercise(cwd, 'grade', 'ada.zip', '--single')).toMatchObject({ code: 0 });
  });

  test('the scheduler writes the best answers into the file, and knows them after a reload', LONG, async () => {
    await visit(address, {}, async (page) => {
      await goTo(page, '6.1');
      const scheduler = page.frameLocator('iframe[title=Scheduler]');
      await scheduler.getByRole('combobox').focus();
      for (const key of '011100') await page.keyboard.press(key);
      await page.locator('.cm-content').getByText("return '011100';").waitFor();
      await scheduler.getByRole('combobox').selectOption({ index: 1 });
      await scheduler.getByRole('button', { name: 'It holds' }).press('Enter');
      await page.locator('.cm-content').getByText("return 'holds';").waitFor();
      await page.reload();
      await scheduler.getByText('2 solved').waitFor();
      expect(await run(page)).toContain('TODO 6.1: counter');
      await page.getByText('Earlier versions', { exact: true }).click();
      await press(page, 'Start over');
      await scheduler.getByText('0 solved').waitFor();
    });
  });

  test("the keys of 2.4's handout wake a thread spuriously", LONG, async () => {
    await visit(address, {}, async (page) => {
      await goTo(page, '2.4');
      const programs = page.frameLocator('iframe[title=Scheduler]').getByRole('combobox');
      await programs.selectOption({ index: 4 });
      await programs.focus();
      for (const key of '000s0000') await page.keyboard.press(key);
      await expect.poll(() => editorText(page), LONG).toContain("return '000s0000';");
    });
  });

  test('of several files for an exercise, it loads the one that `grade` takes, or none', LONG, async () => {
    const archive = join(temporaryFolder(), 'answers.zip');
    const pack = (...paths: string[]): void =>
      writeFileSync(archive, zipSync(Object.fromEntries(paths.map((path) => [path, strToU8(`// ${path}`)]))));
    await visit(address, {}, async (page) => {
      pack(
        '0.1.ts',
        'workspace/0.1-pass-it-on.ts',
        'workspace/0.1-pass-it-on.old.ts',
        'workspace/old/0.1-pass-it-on.ts',
      );
      expect(await load(page, archive)).toBe('Loaded 0.1.');
      pack('0.1.ts', '0.1 (2).ts');
      expect(await load(page, archive)).toMatch(/not loaded.*0\.1\.ts.*0\.1 \(2\)\.ts/);
      expect(await editorText(page)).toBe('// workspace/0.1-pass-it-on.ts');
    });
  });

  test('each lab shows its recorded result, with the machine, only after the predictions', LONG, async () => {
    const { messages } = await visit(address, {}, async (page) => {
      await page.locator('main').waitFor();
      for (const lab of labsWithQuestions()) {
        await page.goto(`${address}#lab/${lab}`);
        await page.reload();
        await press(page, 'Show the recorded result');
        expect(await page.locator('.recorded:visible, .round table:visible, summary:visible').count(), lab).toBe(0);
        for (const input of await page.getByRole('textbox').all()) await input.fill('2');
        for (const _ of await page.locator('.round').all()) await press(page, 'Show the recorded result');
        await page.reload();
        await page.locator('.recorded').first().waitFor();
        expect(await page.locator('.recorded:visible').count(), lab).toBe(
          await page.locator('main .prediction').count(),
        );
        for (const text of await page.locator('.round').allInnerTexts())
          expect(text, lab).toMatch(/Recorded on \w.* CPUs/);
      }
    });
    expect(messages).toEqual([]);
  });

  test.for([
    ['light', 1366],
    ['dark', 400],
  ] as const)(
    '%s, %i px: axe finds nothing, and nothing is wider than the screen',
    LONG,
    async ([colorScheme, width]) => {
      await visit(address, { colorScheme, viewport: { width, height: 800 }, bypassCSP: true }, async (page) => {
        const check = async (what: string): Promise<void> => {
          expect.soft(await violationsOf(page), what).toEqual([]);
          expect.soft(await page.evaluate(() => document.documentElement.scrollWidth), what).toBeLessThanOrEqual(width);
        };
        await grade(page, tokenRing(PASS_ON.replace('+ 1', '')));
        await check('a failure on the network');
        await grade(page, tokenRing(PASS_ON));
        await check('a pass');
        await goTo(page, '1.1');
        await grade(page, await withMistake('1.1', 'publishes before the slot is written'));
        await page.frameLocator('iframe[title=Scheduler]').getByText('Broken.').waitFor();
        await check('a failure of threads');
        for (const route of ['syllabus', 'lab/ringbuf', 'about', '6.1']) {
          await page.goto(`${address}#${route}`);
          await page.reload();
          await page.locator('main h1').waitFor();
          await check(route);
        }
      });
    },
  );
});
