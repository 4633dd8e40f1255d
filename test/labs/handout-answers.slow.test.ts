/** `predict` agrees with each handout's own answers, in the reference machine's run. No other machine refutes an order. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { isNumeric } from '../../scripts/sync/answer-keys.ts';
import { askAndMark } from '../../src/cli/exercise/predict.ts';
import { hasLabRun, readLabRun } from '../../src/cli/lab/gallery.ts';
import { type Asked, labsWithQuestions, questionsOf } from '../../src/course/predict/find.ts';
import { formOf } from '../../src/course/predict/form.ts';
import type { Mark } from '../../src/course/predict/mark.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { findLab } from '../../src/lab/find.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { galleryFindings } from './gallery-findings.ts';
import { planOfCommand, TWO_CPUS } from './handout-runs.ts';
import { handoutRounds } from './handout-text.ts';
import { subjects } from './invented-runs.ts';

/** The recorded machines have two CPUs. With them, the ring and `postMessage` pay even for the shortest measured unit. */
const UNMEASURED = [
  'barriers 7 central',
  'barriers 7 dissemination',
  'counters 7 fetch-add',
  'counters 7 striped',
  'latency 4 factor',
  'locks 6 ticket',
  'locks 6 mcs',
  'numa 4',
  'numa 5',
  'numa 6 round trip',
  'numa 6 stream',
  'speedup 6 length with port-per-worker',
  'speedup 6 length with ring-per-worker',
];

/** Its answer says that the reference machine's run does not decide it. */
const UNDECIDED = ['false-sharing 5 more nanoseconds'];

/** These answers say that machines differ. */
const MACHINE_DEPENDENT = ['counters 4', 'litmus 3', 'ringbuf 7 throughput'];

describe.for(labsWithQuestions())('%s', (lab) => {
  // A new lab is not in the gallery yet.
  const readRecord = async () => (hasLabRun(lab, 'real') ? readLabRun(lab, 'real') : recordedRun(lab));

  test('predict accepts each key', async () => {
    const rounds = await handoutRounds(lab);
    const marks = await predict(
      await readRecord(),
      rounds.flatMap(({ answers }) => answers),
    );
    for (const [at, asked] of rounds.flatMap((round) => round.asked).entries()) expectAccepted(lab, asked, marks[at]);
  });

  test('the handout’s commands measure each key, and no run refutes an order', async () => {
    const [spec, own] = [await findLab(lab), await readRecord()];
    const records = [own, ...galleryFindings(lab).map(({ record }) => record)];
    for (const { command, asked, answers } of await handoutRounds(lab)) {
      const runs = records.map((record) => new Findings(withCasesOf(spec, command, record), subjects));
      for (const [at, part] of asked.entries()) {
        const name = nameOf(lab, part);
        const marks = runs.map((found) => formOf(part.prediction).read(answers[at])?.(found));
        expectAccepted(lab, part, marks[0]);
        if (!isNumeric(part.prediction) && !MACHINE_DEPENDENT.includes(name))
          expect
            .soft(
              marks.map((mark) => mark?.verdict),
              name,
            )
            .not.toContain('wrong');
      }
    }
  });
});

/** Types the answers into the command, and returns its marks for a run. */
async function predict(run: LabResult, typed: string[]): Promise<Partial<Mark>[]> {
  const folder = temporaryFolder();
  const lab = run.lab.name;
  const record = { ...run, startedAt: '2999-01-01T00:00:00.000Z' };
  mkdirSync(join(folder, 'reports', lab), { recursive: true });
  writeFileSync(join(folder, 'reports', lab, `${record.runId}.json`), JSON.stringify(record));

  const marks: Partial<Mark>[] = [];
  const output = {
    line: (text = '') => expect(text).not.toContain('Not understood'),
    event: (_type: string, mark: object) => void marks.push(mark),
    columns: 80,
    colour: false,
  };
  const input = { next: async () => typed.shift() ?? null, interrupted: false };
  await askAndMark(output, input, await questionsOf(lab), { again: false, folder });
  return marks;
}

function nameOf(lab: string, { question, prediction }: Asked): string {
  return [lab, question.number, prediction.part].join(' ').trim();
}

function expectAccepted(lab: string, asked: Asked, mark: Partial<Mark> | undefined): void {
  const name = nameOf(lab, asked);
  if (asked.prediction.asks === 'text' || UNMEASURED.includes(name)) return;
  expect.soft(mark?.verdict, name).toBe(UNDECIDED.includes(name) ? 'undecided' : 'right');
}

function withCasesOf(lab: LabSpec, command: string, record: LabResult): LabResult {
  // The invented machine has other caches than the recorded one, and so other working sets.
  const withoutSizes = (id: string): string =>
    id
      .split(/[/,]/)
      .filter((part) => !lab.sizedToMachine?.includes(part.split('=')[0]))
      .join();
  const planned = new Set(planOfCommand(lab, command, TWO_CPUS).plan.cells.map(({ id }) => withoutSizes(id)));
  const sections = record.sections.map((section) => ({
    ...section,
    cells: section.cells.filter((id) => planned.has(withoutSizes(id))),
  }));
  return { ...record, sections };
}
