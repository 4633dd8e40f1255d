/** Checks that a handout's commands show the tables and charts that it names, and measure what it asks. */
import { expect } from 'vitest';
import { formOf } from '../../src/course/predict/form.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { renderPage } from '../../src/report/page/page.ts';
import { type ClassMachine, runOf } from './handout-runs.ts';
import { handoutRounds } from './handout-text.ts';
import { subjects } from './invented-runs.ts';

const SOURCE = { fileName: 'run.json', sha256: '0' };

export async function checkHandout(lab: LabSpec, machine: ClassMachine): Promise<void> {
  const applies = (sentence: string): boolean =>
    !(sentence.startsWith('With two NUMA nodes') && !machine.shape.packages) &&
    !(sentence.startsWith('With four or more CPUs') && !machine.shape.coresPerL3) &&
    !(sentence.startsWith('With pinned threads') && machine.cannotPin);

  const rounds = await handoutRounds(lab.name);
  expect(rounds.flatMap(({ look }) => look.flatMap(titlesIn))).not.toEqual([]);
  for (const { command, look, mentions, asked, answers } of rounds) {
    const { record, screen } = runOf(lab, command, machine);
    let page: string | undefined;
    for (const sentence of [...look, ...mentions].filter(applies)) {
      if (/\breport\b/.test(sentence)) {
        page ??= await renderPage(record, SOURCE);
        checkPage(sentence, page);
      } else {
        checkTitles(sentence, screen.split('\n'));
      }
    }
    for (const sentence of look.filter(applies))
      if (/\b(?:row|column)s? `/.test(sentence))
        for (const [, name] of sentence.matchAll(/`([^`]+)`/g)) expect.soft(screen, command).toContain(name);

    const found = new Findings(record, subjects);
    for (const [at, { question, prediction }] of asked.entries()) {
      if (machine.shape.packages && look.join(' ').includes(`question ${question.number} needs the full run`)) continue;
      const mark = formOf(prediction).read(answers[at])?.(found);
      // What the machine lacks is an excuse. A case that another command would measure is none.
      if (mark?.verdict === 'not measured') expect.soft(mark.command, `question ${question.number}`).toBeUndefined();
    }
  }
}

function checkPage(sentence: string, page: string): void {
  const visible = page.replaceAll(/<(script|style)\b.*?<\/\1>/gs, '');
  checkTitles(sentence, textsOf(visible));
  if (!/\b(?:chart|map) /.test(sentence)) return;
  const withChart = visible.split(/(?=<h[1-3]\b)/).filter((part) => part.includes('<canvas'));
  checkTitles(sentence, withChart.flatMap(textsOf));
}

function checkTitles(sentence: string, lines: readonly string[]): void {
  const missing = titlesIn(sentence).filter((title) => !lines.some((line) => line.startsWith(title)));
  expect.soft(missing, sentence).toEqual([]);
}

function titlesIn(sentence: string): string[] {
  return [...sentence.matchAll(/\*([^*]+)\*/g)].map(([, title]) => title);
}

function textsOf(html: string): string[] {
  return html.split(/<[^>]*>/).map((text) => text.trim());
}
