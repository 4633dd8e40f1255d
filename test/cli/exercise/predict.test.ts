/** `predict`, from the typed answers and the folder of reports to its marks. */
import { expect, test } from 'vitest';
import { askAndMark } from '../../../src/cli/exercise/predict.ts';
import { questionsOf } from '../../../src/course/predict/find.ts';
import { named } from '../../../src/lab/subject-predicates.ts';
import { concludedFrom, plannedFor } from '../../lab/invented-experiments.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

const planned = await plannedFor(
  'ringbuf --section one-at-a-time --backend wasm --subjects spsc-cached,spsc-padded'.split(' '),
);

/** In this run, caching gains so much. Its id ends with `nth`, and it starts after any answer. */
function run(nth: number, gain: number, fields: object = {}): [path: string, text: string] {
  const noise = (block: number): number => [0.8, 1, 1.25][block % 3];
  const record = concludedFrom(planned, (name) => (name === 'spsc-cached' ? { ns: 100, noise } : 100 * gain));
  const runId = record.runId.slice(0, -1) + nth;
  const cells = record.cells.map((cell) => ({ ...cell, ...fields }));
  return [
    `reports/ringbuf/${runId}.json`,
    JSON.stringify({ ...record, runId, cells, startedAt: `299${nth}-01-01T00:00:00.000Z` }),
  ];
}

const simulations = [4, 5, 6].map((nth) => run(nth, 40, { simulated: true }));
const REPORTS = Object.fromEntries([run(1, 40), run(2, 4), run(3, 40, { trials: [] }), ...simulations]);

test.for([
  ['7.8x', 'right'],
  ['8.2x', 'wrong'],
])('%s is %s by the estimate of the newest real run that measured it', async ([answer, verdict]) => {
  const questions = await questionsOf('ringbuf');
  const [round] = questions.rounds;
  const of = {
    rows: { section: 'one-at-a-time', subjects: named('spsc-cached') },
    than: { subjects: named('spsc-padded') },
  };
  const asked = [{ ...round.asked[0], prediction: { asks: 'factor', of } as const }];
  const marks: unknown[] = [];
  const output = {
    columns: 80,
    colour: false,
    line() {},
    event: (type: string, data: unknown) => type === 'mark' && marks.push(data),
  };
  const typed = [answer];
  const lines = { next: async () => typed.shift() ?? null, interrupted: false };
  await askAndMark(
    output,
    lines,
    { ...questions, rounds: [{ ...round, asked }] },
    { again: false, folder: temporaryFolder(REPORTS) },
  );
  expect(marks).toMatchObject([{ verdict, runId: expect.stringMatching(/2$/) }]);
});

test('a saved answer to a replaced question is marked, and its successor is asked only with --again', async () => {
  const questions = await questionsOf('locks');
  const [, round] = questions.rounds;
  const last = {
    ...questions,
    rounds: [{ ...round, asked: round.asked.filter(({ question }) => question.number === 5) }],
  };
  const plan = await plannedFor('locks --section contended,section-length --subjects adaptive,futex,ticket'.split(' '));
  const record = concludedFrom(plan, (name, { params }) => (name === 'ticket' ? 400 : 20) + params.insideNs);
  const saved = questions.retired.map(({ question, prediction: { part } }) =>
    JSON.stringify({ lab: 'locks', question: question.text, part, answer: '20x', answeredAt: '2020-01-01T00:00:00Z' }),
  );
  const folder = temporaryFolder({
    'workspace/predictions.ndjson': saved.join('\n'),
    [`reports/locks/${record.runId}.json`]: JSON.stringify({ ...record, startedAt: '2999-01-01T00:00:00.000Z' }),
  });
  const marksOf = async (again: boolean, ...typed: string[]) => {
    const marks: object[] = [];
    const output = { columns: 80, colour: false, line() {}, event: (_: string, mark: object) => void marks.push(mark) };
    await askAndMark(output, { next: async () => typed.shift() ?? null, interrupted: false }, last, { again, folder });
    return marks;
  };
  expect(await marksOf(false)).toMatchObject([
    { part: 'nothing inside', verdict: 'right' },
    { part: '20 µs inside', verdict: 'wrong' },
  ]);
  await marksOf(true, '50 µs', '50 ms');
  expect(await marksOf(false)).toMatchObject([{ part: 'ticket' }, { part: 'futex' }]);
});
