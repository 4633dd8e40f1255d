/** The course's page gives the verdicts of the command. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import type { RungResult } from '../../src/course/climb.ts';
import { type FoundExercise, findExercises, withStages } from '../../src/course/find.ts';
import { judgeFile } from '../../src/course/judge-file.ts';
import { stageOf } from '../../src/course/parts.ts';
import { solvedStub, stubOf } from '../../src/course/stub.ts';
import { exerciseOf } from '../course/variants.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { goTo, grade, LONG, PASS_ON, tokenRing, writeCourse } from './course-page.ts';
import { describeInBrowser } from './pages.ts';

const exercises = await findExercises();

/** Returns the command's results, after checking that the page has the same for each stage that it is meant to run. */
async function compare(
  page: Page,
  found: FoundExercise,
  text: string,
): Promise<[RungResult | undefined, string | null]> {
  const verdict = await grade(page, text);
  const path = join(temporaryFolder(), `${found.name}.ts`);
  writeFileSync(path, text);
  const stages = found.exercise.rungs.filter(({ needs }) => !needs).map(({ name }) => name);
  const results = await Array.fromAsync(judgeFile(withStages(found, stages), path, { effort: 'default' }));
  const expected = found.exercise.rungs.map(({ name, needs }) => {
    const result = results.find(({ rung, trials }) => rung === name && trials > 0);
    if (needs) return 'needs Node.js';
    return result ? stageOf(found.exercise.parts, result).status : 'not tried';
  });
  expect(await page.locator('.rungs em').allTextContents(), String(verdict)).toEqual(expected);
  return [results.at(-1), verdict];
}

describeInBrowser("the verdicts of the course's page", ({ folder, visit }) => {
  const addresses = { with: '', without: '' };

  beforeAll(async () => {
    addresses.with = await writeCourse(folder(), 'with.html');
    addresses.without = await writeCourse(folder(), 'without.html', '--no-solutions');
  }, LONG.timeout);

  const gradable = exercises.filter(({ exercise }) => exercise.rungs.some(({ needs }) => !needs));

  test.for(gradable)('$name: the solution, the stub, and the first and last mistake', LONG, async (found) => {
    const { id, mistakes, rungs } = found.exercise;
    const solution = { path: found.solution, text: readFileSync(found.solution, 'utf8').replaceAll('\r\n', '\n') };
    const solved = solvedStub(solution, null);
    const first = await visit(addresses.with, { offline: true }, async (page) => {
      await goTo(page, id);
      expect((await compare(page, found, solved))[1]).toMatch(/^Passed/);
    });
    const visible = mistakes.filter(({ rung }) => !rungs.find(({ name }) => name === rung)?.needs);
    const second = await visit(addresses.without, { offline: true }, async (page) => {
      await goTo(page, id);
      expect(await grade(page, solved)).toMatch(/^Passed/);
      expect((await compare(page, found, stubOf(id, solution, null)))[1]).toContain(`TODO ${id}`);
      for (const { replace, says } of new Set([...visible.slice(0, 1), ...visible.slice(-1)])) {
        const text = replace.reduce((changed, [old, by]) => changed.replace(old, by), solution.text);
        expect((await compare(page, found, solvedStub({ ...solution, text }, null)))[1]).toContain(says);
      }
    });
    expect([...first.messages, ...second.messages]).toEqual([]);
  });

  test('a file that breaks a rule gets the same sentence, and unusual ones that work pass', LONG, async () => {
    const found = await exerciseOf('0.1');
    const files = [
      tokenRing('const x = ;'),
      tokenRing("const x = 'open"),
      tokenRing('let a = 1; let a = 2;'),
      tokenRing('for (;;) {}'),
      tokenRing('const again = () => again(); again();'),
      tokenRing('token.hops++;'),
      tokenRing("throw 'text';"),
      tokenRing('self.close();'),
      tokenRing('process.exit();'),
      tokenRing('setImmediate(() => {});'),
      tokenRing("fetch('elsewhere');"),
      tokenRing('Math.random();'),
      tokenRing('readFileSync();', "import { readFileSync } from 'node:fs';"),
      tokenRing('nothing();', "import { nothing } from 'node:util';"),
      tokenRing('helper();', "import { helper } from './helper.ts';"),
      tokenRing("assert.ok(false, 'not so');", "import assert from 'node:assert';"),
      tokenRing(PASS_ON, 'namespace N { export const a = 1; }'),
      tokenRing(`Kind.A; ${PASS_ON}`, 'enum Kind { A }'),
      tokenRing(`<number>token.hops; ${PASS_ON}`),
      tokenRing(PASS_ON, "import { Body } from 'crosscore/net/program';"),
      tokenRing(PASS_ON, "import { type Body } from 'crosscore/net/program';"),
      tokenRing(
        `assert.deepEqual([new Set([1])], [new Set([1])]); ${PASS_ON}`,
        "import assert from 'node:assert/strict';",
      ),
      tokenRing(
        `if (isDeepStrictEqual({ a: [1] }, { a: [1] })) ${PASS_ON}`,
        "import { isDeepStrictEqual } from 'node:util';",
      ),
      tokenRing(PASS_ON, "console.log(structuredClone(['é€😀'])); console.groupEnd();"),
      '', // last, because an empty editor drops a leading line break of the next input
    ];
    await visit(addresses.with, { offline: true }, async (page) => {
      for (const text of files) {
        const [last, verdict] = await compare(page, found, text);
        expect.soft(verdict, text).toContain(last?.outcome.verdict === 'pass' ? 'Passed:' : last?.outcome.sentence);
      }
    });
  });

  test('a hole that only a stage of the command reaches is no pass', LONG, async () => {
    const { solution } = await exerciseOf('0.2');
    const solved = readFileSync(solution, 'utf8');
    const text = solved.replace(/\/\/ #hole .*/, "throw new Error('TODO 0.2');");
    await visit(addresses.with, { offline: true }, async (page) => {
      await goTo(page, '0.2');
      expect(await grade(page, text)).toMatch(/line \d+ is still a hole/);
      expect(await page.locator('.progress').textContent()).toMatch(/^0 of/);
      expect(await grade(page, solved)).toMatch(/^Passed here/);
      expect(await page.locator('.progress').textContent()).toMatch(/^1 of \d+ passed \(1 with stages left\)$/);
    });
  });

  test('a program that uses what the page lacks gets no verdict, even if it catches the error', LONG, async () => {
    const head = "import { stripVTControlCharacters as strip } from 'node:util';";
    await visit(addresses.with, { offline: true }, async (page) => {
      expect(await grade(page, tokenRing(`strip(''); ${PASS_ON}`, head))).toMatch(/^No verdict/);
      expect(await grade(page, tokenRing(`try { strip(''); } catch { ${PASS_ON} }`, head))).toMatch(/^No verdict/);
      expect(await grade(page, tokenRing(PASS_ON, `${head} strip('');`))).toMatch(/^No verdict/);
      expect(await page.locator('.progress').textContent()).toMatch(/^0 of/);
    });
  });
});
