/** Known answers for the findings and the recommendation that reading makes of the conclusions of `lab-result` 1.x. */
import { describe, expect, test } from 'vitest';
import { readResult } from '../../../src/results/format/read-result.ts';
import { InvalidResult } from '../../../src/results/format/result-file.ts';
import { createRandom } from '../../../src/stats/random.ts';
import { sampleCell, sampleRecord } from '../sample.ts';

const random = createRandom(1);
const cells = Object.entries({ mcs: 10, tas: 20 }).map(([subject, value]) => ({
  ...sampleCell({ scenario: 's', subject, backend: 'js', value, unit: 'ns', trials: 3 }, random),
  id: subject,
}));

function read(conclusions: object) {
  const stored = { ...sampleRecord(), cells, sections: [], overview: undefined, headline: 'Locks differ' };
  return readResult(JSON.stringify({ ...stored, answers: [], claims: [], ...conclusions }));
}

const overviewOf = (conclusions: object) => read(conclusions).overview;
const findingsOf = (conclusions: object) => overviewOf(conclusions).findings;

function speedup(low: number | null, estimate: number, high: number | null) {
  return { cells: ['mcs', 'tas'], quantity: 'speed', unit: 'x', estimate, low, high, required: { above: 1.05 } };
}

const GAIN = speedup(1.9, 2, 2.1);
const time = (id: string, ns: number) => ({
  ...{ cells: [id], quantity: 'cost', unit: 'ns' },
  ...{ estimate: ns, low: ns - 1, high: ns + 1 },
});
const TIMES = [time('mcs', 10), time('tas', 20)];
const ANSWER = { question: 'Which?', answer: 'Locks differ.' };
const ADVICE = { use: ['mcs'], gain: GAIN, code: 'mcs();' };
const CLAIM = { title: 'Queues pay', law: 'waiters spin locally', verdict: 'held', sentence: 'It is 2x.' };
const CHOICE = { sentence: 'Use mcs.', cell: 'mcs', code: 'mcs();' };

test('the old keys are gone, and reading the run again changes nothing', () => {
  const old = { highlight: { cells: ['mcs'] }, answers: [ANSWER], advice: [ADVICE], takeaways: [], claims: [CLAIM] };
  const run = read(old);
  expect(Object.keys(old).filter((key) => key in run)).toEqual([]);
  expect(readResult(JSON.stringify(run)).overview).toEqual(run.overview);
});

describe('an answer', () => {
  test('leads if it is the headline, with its remarks, note and figures', () => {
    const answer = { ...ANSWER, answer: 'Locks differ. By much.', note: 'Pin them.', figures: TIMES };
    expect(findingsOf({ headline: 'Locks differ. By much', answers: [answer] })).toEqual([
      {
        sentence: 'Locks differ.',
        remarks: ['By much.'],
        note: 'Pin them.',
        figure: TIMES[0],
        furtherFigures: [TIMES[1]],
      },
    ]);
  });

  test('otherwise stands in the report below its question, with its code', () => {
    expect(findingsOf({ answers: [{ question: 'How?', answer: 'Spin.', code: 'spin();' }] })).toEqual([
      { sentence: 'How?', remarks: ['Spin.'], code: 'spin();', isInReportOnly: true },
    ]);
  });

  test('that was a table states every value, unless the lab worded it', () => {
    const answer = { question: 'How long?', answer: 'Not long.', figures: TIMES };
    const answers = [answer, { ...answer, template: 'Not long' }, { ...answer, lead: 'Not' }];
    expect(findingsOf({ answers }).map(({ remarks }) => remarks)).toEqual([
      [
        'mcs in JavaScript: 10.0 ns (95 % CI 9.00 ns to 11.0 ns).',
        'tas in JavaScript: 20.0 ns (95 % CI 19.0 ns to 21.0 ns).',
      ],
      ['Not long.'],
      ['Not long.'],
    ]);
  });

  test('gets the caveat of its figures once', () => {
    const caveat = 'The placement was not verified.';
    const unverified = cells.map((cell) => ({
      ...cell,
      placement: { ...cell.placement, policy: cell.id === 'tas' ? 'scatter' : 'cores', verified: false },
    }));
    const answers = ['Yes.', `Yes. ${caveat}`].map((answer) => ({ question: 'Far?', answer, figures: [GAIN] }));
    const findings = findingsOf({ cells: unverified, answers });
    expect(findings.map(({ remarks }) => remarks?.join(' '))).toEqual([`Yes. ${caveat}`, `Yes. ${caveat}`]);
  });
});

describe('a takeaway', () => {
  const takeaway = { ...ANSWER, section: 'contended', cause: 'Waiters queue.', figures: [GAIN] };
  const finding = { sentence: 'Locks differ.', section: 'contended', cause: 'Waiters queue.', figure: GAIN };

  test('is a finding of its section', () => {
    expect(findingsOf({ takeaways: [takeaway] })).toEqual([{ ...finding, isInReportOnly: true }]);
  });

  test('that repeats the headline gives it its section and cause', () => {
    expect(findingsOf({ answers: [ANSWER], takeaways: [takeaway] })).toEqual([finding]);
  });
});

describe('a hypothesis', () => {
  const RATIONALE = 'Rationale: waiters spin locally.';

  test.for([
    ['held', 'Confirmed', undefined],
    ['did not hold', 'Refuted', RATIONALE],
    ['undecided', 'Undecided', RATIONALE],
  ])('with the verdict “%s” is called %s', ([verdict, word, note]) => {
    expect(findingsOf({ claims: [{ ...CLAIM, verdict, figures: [GAIN] }] })).toEqual([
      { sentence: `${word} hypothesis: Queues pay.`, remarks: ['It is 2x.'], note, figure: GAIN, isInReportOnly: true },
    ]);
  });

  test('is left out if it was not measured, but not if its file had no figures yet', () => {
    expect([[], undefined].map((figures) => findingsOf({ claims: [{ ...CLAIM, figures }] }).length)).toEqual([0, 1]);
  });
});

describe('advice', () => {
  const OPEN = 'as fast as tas, but the run could not confirm a difference.';

  test.for([
    [{ gain: GAIN }, 'Use mcs: it is 2.0x as fast as tas.'],
    [{ gain: GAIN, when: 'for a stack' }, 'Use mcs for a stack: it is 2.0x as fast as tas.'],
    [{ gain: speedup(1.06, 1.1, 1.2) }, 'Use mcs: it is 1.1x as fast as tas.'],
    [{ gain: speedup(1.04, 1.1, 1.25) }, 'Keep tas: no alternative is significantly faster.'],
    [{ gain: speedup(1.04, 1.1, 1.26) }, `No recommendation: mcs measured 1.1x ${OPEN}`],
    [{ gain: speedup(null, 2, null) }, `No recommendation: mcs measured 2.0x ${OPEN}`],
    [{ gain: speedup(0.4, 0.5, 0.6) }, 'Keep tas: it is 2.0x as fast as mcs.'],
    [{ use: ['tas'], gain: null }, 'Keep tas: no alternative is significantly faster.'],
    [{ use: ['tas'], gain: null, closest: speedup(0.4, 0.5, 0.6) }, 'Keep tas: it is 2.0x as fast as mcs.'],
    [{ use: ['tas'], gain: null, closest: speedup(0.5, 2, 4) }, `Keep tas: mcs measured 2.0x ${OPEN}`],
    [
      { use: ['tas'], gain: null, closest: speedup(1.06, 1.1, 1.2) },
      'Keep tas: mcs is 1.1x as fast, but that lead is too small or too uncertain to switch.',
    ],
  ] as const)('number %# is worded from its ratio', ([advice, sentence]) => {
    expect(findingsOf({ advice: [{ ...ADVICE, ...advice }] })[0].sentence).toBe(sentence);
  });

  test('leads with the stored headline and gives the recommendation, while later advice keeps its own code', () => {
    const later = { use: ['tas'], gain: null, when: 'alone', code: 'tas();', note: 'It is unfair.' };
    const headline = 'Use mcs: it is 2.0x as fast as tas';
    const { findings, choice } = overviewOf({ headline, highlight: { cells: ['mcs'] }, advice: [ADVICE, later] });
    expect(choice).toEqual({ sentence: 'In your own program, use mcs.', cell: 'mcs', code: 'mcs();' });
    expect(findings).toEqual([
      { sentence: `${headline}.`, figure: GAIN },
      {
        sentence: 'Keep tas alone: no alternative is significantly faster.',
        note: 'It is unfair.',
        code: 'tas();',
        isInReportOnly: true,
      },
    ]);
    expect(findingsOf({ highlight: { cells: ['mcs'] }, advice: [ADVICE] })[0].sentence).toBe('Locks differ.');
  });

  test('without a clear gain has neither the code nor the note of its candidate', () => {
    const overview = overviewOf({ advice: [{ ...ADVICE, gain: speedup(0.9, 2, 4), note: 'It spins.' }] });
    expect(overview.findings).toHaveLength(1);
    expect(overview.choice).toBeUndefined();
    expect(JSON.stringify(overview)).not.toMatch(/mcs\(\)|It spins/);
  });

  test('beside a stored choice is kept only if it is about something else', () => {
    const other = { use: ['tas'], gain: null, when: 'alone', code: 'tas();' };
    const { findings, choice } = overviewOf({ overview: { choice: CHOICE }, advice: [ADVICE, other] });
    expect(choice).toEqual(CHOICE);
    expect(findings).toMatchObject([{ sentence: expect.stringContaining('Keep tas alone'), code: 'tas();' }]);
  });
});

describe('the code of a page without a recommendation', () => {
  const answers = [{ ...ANSWER, code: 'lock();' }];

  test('is shown for the first highlighted case, without advice', () => {
    expect(overviewOf({ answers, highlight: { cells: ['tas', 'mcs'] } }).choice).toEqual({
      sentence: 'This code uses tas.',
      cell: 'tas',
      code: 'lock();',
    });
  });

  test('stays with its answer if no case is highlighted', () => {
    const { findings, choice } = overviewOf({ answers });
    expect([findings, choice]).toEqual([[{ sentence: 'Locks differ.', code: 'lock();' }], undefined]);
  });

  test('stays with its advice if the headline is an answer without code', () => {
    const { findings, choice } = overviewOf({ answers: [ANSWER], advice: [ADVICE] });
    expect([findings.map(({ code }) => code), choice]).toEqual([[undefined, 'mcs();'], undefined]);
  });
});

test('the findings of a stored overview come first, split into sentence and remarks', () => {
  const overview = { findings: [{ sentence: 'Locks differ. By much.', figure: GAIN }] };
  expect(findingsOf({ overview, claims: [CLAIM] })).toMatchObject([
    { sentence: 'Locks differ.', remarks: ['By much.'], figure: GAIN },
    { isInReportOnly: true },
  ]);
});

test.for([
  [{ answers: [{ question: 'Which?' }] }, 'answers[0].answer'],
  [{ answers: 'none' }, 'answers'],
  [{ advice: [{ ...ADVICE, use: [] }] }, 'advice[0].use'],
  [{ takeaways: [ANSWER] }, 'takeaways[0].section'],
  [{ claims: [{ ...CLAIM, verdict: 'maybe' }] }, 'claims[0].verdict'],
  [{ highlight: { cells: 'mcs' } }, 'highlight.cells'],
  [{ answers: undefined, claims: [CLAIM] }, 'answers'],
] as const)('a malformed old key is refused with its path: %j', ([conclusions, path]) => {
  expect(() => read(conclusions)).toThrow(InvalidResult);
  expect(() => read(conclusions)).toThrow(`Expected a valid result file, but ${path}: `);
});

test.for([
  { answers: [{ ...ANSWER, figures: [time('clh', 10)] }] },
  { claims: [{ ...CLAIM, figures: [GAIN, time('clh', 10)] }] },
  { advice: [{ ...ADVICE, use: ['mcs', 'clh'] }] },
])('an old conclusion about a case that the run lacks is refused: %#', (conclusions) => {
  expect(() => read(conclusions)).toThrow(`but ${Object.keys(conclusions)}[0]: there is no cell clh`);
});
