/** `predict` agrees with each handout's own answers, on each real machine of the gallery. */
import { globSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { galleryFindings, isNumeric } from '../../scripts/sync/answer-keys.ts';
import { askAndMark } from '../../src/cli/exercise/predict.ts';
import { type Asked, labsWithQuestions, questionsOf } from '../../src/course/predict/find.ts';
import { formOf } from '../../src/course/predict/form.ts';
import type { Mark } from '../../src/course/predict/mark.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { findLab } from '../../src/lab/find.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import { readResultFile } from '../../src/results/format/result-file.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { planOfCommand, TWO_CPUS } from './handout-runs.ts';
import { handoutRounds } from './handout-text.ts';
import { registry, subjects } from './invented-runs.ts';

/** The recorded machines have two CPUs. With them, `postMessage` pays even for the shortest measured unit. */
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
];

/** Their confidence intervals are wider than the tolerance. */
const TOO_NOISY = ['false-sharing 5 more nanoseconds'];

/** The first two answers say why machines differ in this order. For the third, a ring between near CPUs pays even for the shortest unit. */
const MACHINE_DEPENDENT = ['counters 4', 'ringbuf 7 throughput', 'speedup 6 length with ring-per-worker'];

/** The Xeon's run has no section that times every acquisition. */
const ONLY_ON_EPYC = ['locks 5 ticket', 'locks 5 futex'];

const MACHINES = ['xeon-kvm-2c', 'epyc-kvm-2c'];
/** It has runs of only some labs. */
const PARTIAL_MACHINE = 'zen5-kvm-2c';

describe.for(labsWithQuestions())('%s', (lab) => {
  const pathOn = (machine: string): string | undefined =>
    globSync(`reports/gallery/${machine}/${lab}.json*`, { cwd: PROJECT }).at(0);
  const machines = pathOn(PARTIAL_MACHINE) ? [...MACHINES, PARTIAL_MACHINE] : MACHINES;

  test.for(machines)('predict accepts a value within each key on %s', async (machine) => {
    const path = pathOn(machine);
    // A new lab is not in the gallery yet.
    const record = path ? readResult(readResultFile(join(PROJECT, path))) : recordedRun(lab);
    const rounds = await handoutRounds(lab);
    const lows = rounds.flatMap(({ answers }) => answers);
    const highs = rounds.flatMap(({ upperAnswers }) => upperAnswers);
    const questions = rounds.flatMap((round) => round.asked);
    const middles = lows.map((low, at) => middleOf(low, highs[at], questions[at]));
    const marks = await Promise.all([lows, middles, highs].map((typed) => predict(record, typed)));
    for (const [at, asked] of questions.entries()) {
      const isExempt = (machine === MACHINES[0] ? ONLY_ON_EPYC : MACHINE_DEPENDENT).includes(nameOf(lab, asked));
      if (!isExempt)
        expectAccepted(
          lab,
          asked,
          marks.map((own) => own[at]),
        );
    }
  });

  test('the handout’s commands measure both ends of each range, and no run refutes an order', async () => {
    const spec = await findLab(lab);
    const gallery = (await galleryFindings(lab, registry)).map(({ record }) => record);
    const records = gallery.length > 0 ? gallery : [recordedRun(lab)];
    for (const { command, asked, answers, upperAnswers } of await handoutRounds(lab)) {
      const runs = records.map((record) => new Findings(withCasesOf(spec, command, record), subjects));
      for (const [at, part] of asked.entries()) {
        const name = nameOf(lab, part);
        for (const answer of new Set([answers[at], upperAnswers[at]])) {
          const marks = runs.map((found) => formOf(part.prediction).read(answer)?.(found));
          expectAccepted(lab, part, marks);
          if (!isNumeric(part.prediction) && !MACHINE_DEPENDENT.includes(name))
            expect
              .soft(
                marks.filter((mark) => mark?.verdict === 'wrong'),
                name,
              )
              .toEqual([]);
        }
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

/** A range of factors or counts can be wider than the tolerances of its two ends. Other keys yield their lower end. */
function middleOf(low: string, high: string, { prediction }: Asked): string {
  const form = prediction.asks === 'of 100' ? /^[\d.]+$/ : /^[\d.]+x$/;
  if (![low, high].every((end) => form.test(end))) return low;
  return `${Math.sqrt(Number.parseFloat(low) * Number.parseFloat(high)).toFixed(2)}${low.endsWith('x') ? 'x' : ''}`;
}

function nameOf(lab: string, { question, prediction }: Asked): string {
  return [lab, question.number, prediction.part].join(' ').trim();
}

function expectAccepted(lab: string, asked: Asked, marks: readonly (Partial<Mark> | undefined)[]): void {
  const name = nameOf(lab, asked);
  if (asked.prediction.asks === 'text' || UNMEASURED.includes(name)) return;
  const verdicts = marks.map((mark) => mark?.verdict);
  expect.soft(verdicts, name).toContain(TOO_NOISY.includes(name) ? 'undecided' : 'right');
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
