import { expect, test } from 'vitest';
import type { Failure, TraceStep } from '../../src/check/explore/exploration.ts';
import { OP } from '../../src/check/explore/thread-code.ts';
import { lawView } from '../../src/course/law-view.ts';
import { coursePage } from '../../src/course/page.ts';
import { storyText } from '../../src/course/story-text.ts';
import { lineRun } from '../net/runs.ts';
import { failed, passed } from './attempt.ts';

const STEP: TraceStep = {
  ...{
    thread: 0,
    event: 'step',
    op: OP.LOAD,
    site: { path: '', line: 1, column: 1, text: '', functions: [], calls: [] },
    word: 'COUNT',
    before: 0,
    after: 0,
    beforeText: '0',
    afterText: '0',
  },
  ...{ result: 0, readsFrom: null, wokenBy: null, sleeps: false, begins: null, returned: [] },
};
const FAILURE: Failure = {
  ...{ kind: 'wrong-at-the-end', sentence: 'The count is 1.', steps: [STEP, { ...STEP, thread: 1 }], culprits: [1] },
  ...{ ends: ['has ended', 'has ended'], preemptions: 1, schedule: '' },
};

test('after a failure: rungs, the sentence, the diagram, the same as text, a log, and how to repeat it', () => {
  const page = coursePage(failed({ story: { kind: 'network', ...lineRun(3) } }));
  expect([...page.matchAll(/<li class="(\w+)"><strong>(\w+)/g)].map(([, ...rung]) => rung)).toEqual([
    ['pass', 'one'],
    ['fail', 'two'],
    ['open', 'three'],
  ]);
  expect([...page.matchAll(/<li class="(\w+)">.*?<p>(Required: )?/g)].map(([, , mark]) => Boolean(mark))).toEqual([
    false,
    true,
    true,
  ]);
  expect(page).toContain('<strong>two: failed.</strong> n2 got it twice.');
  expect(page.match(/<g class="message"/g)).toHaveLength(4); // for wide screens and for phones
  expect(page).toContain('→ n0, n2 broadcast message 1');
  const log = /href="data:text\/plain;charset=utf-8,([^"]+)" download="3\.1-shiviz\.log"/.exec(page)?.[1] ?? '';
  expect(decodeURIComponent(log)).toContain('n1 {"n1":1}');
  expect(page).toContain('npm run exercise -- 3.1 --seed 3');
  expect(coursePage(failed({ printed: ['log: <hello>'] }))).toContain('log: &lt;hello&gt;');
});

test('it links to its handout and to the next exercise', () => {
  const links = { handout: { title: '3.1 Link', href: '../a.md' }, next: { title: '4.3 Clocks', href: '../b.md' } };
  const page = coursePage({ ...failed({}), ...links });
  expect(page).toContain('<a href="../a.md">Handout</a> <a href="../b.md" rel="next">Next exercise: 4.3 Clocks</a>');
  expect(coursePage(failed({}))).not.toContain('<nav');
});

test('threads have their own diagram and text', () => {
  const story = { kind: 'threads', failure: FAILURE } as const;
  const page = coursePage(failed({ story }));
  expect(page).toContain('aria-label="Diagram of the execution"');
  expect(page).toContain('load COUNT → 0');
  expect(storyText(story, 80)[0]).toMatch(/^step +thread 0/);
});

test('a failure without a story has a page, and so has a program that sends nothing', () => {
  const story = { kind: 'network', nodes: ['a'], trace: { flights: [], notes: [] }, faults: [] } as const;
  expect(coursePage(failed({}))).not.toContain('What happened');
  expect(coursePage(failed({ story: structuredClone(story) as never }))).toContain('No node sent a message.');
});

test('after a pass: the law beside both measurements, as a chart and as a table, and the costs', () => {
  const page = coursePage(passed());
  expect(page).toContain('All 3 checks passed.');
  expect(page).toContain('Yours: 5.00 times sent at 0.5 share of messages lost. Solution: 4.00. Law: 4.00.');
  expect(page).toContain('<th scope="row">0.25</th><td class="number">3.00</td><td class="number">1.78</td>');
  expect(page).toContain('<th scope="row">one: messages per letter</th><td class="number">2.5</td>');
});

test('a chart is saved as measured only if it has timed real threads', () => {
  const source = passed();
  expect(coursePage(source)).toContain('"source":"simulated"');
  expect(coursePage({ ...source, curves: { ...source.curves!, isTimed: true } })).toContain('"source":"measured"');
});

test('large numbers are in millions, in the chart and in words', () => {
  const point = { law: 4e7, reference: 3.5e7, own: 3e7 };
  const curves = {
    title: '',
    x: { label: 'threads' },
    y: { label: 'additions/s' },
    law: '',
    points: [{ x: 2, ...point }],
  };
  expect(lawView(curves)).toMatchObject({
    sentence: 'Yours: 30.0 million additions/s at 2 threads. Solution: 35.0. Law: 40.0.',
    chart: { options: { scales: { y: { title: { text: 'million additions/s' }, max: 42 } } } },
  });
});

test('each further curve has its own column and colour', () => {
  const points = [{ x: 3, law: 200, reference: 200, own: 250, beside: [100, 300] }];
  const axes = { x: { label: 'replicas' }, y: { label: 'ms' } };
  expect(lawView({ title: '', law: 'N + 1', ...axes, beside: ['Raft', 'ABD'], points })).toMatchObject({
    table: {
      head: ['replicas', 'yours', 'solution', 'law: N + 1', 'Raft', 'ABD'],
      rows: [['3', '250', '200', '200', '100', '300']],
    },
    chart: {
      data: {
        datasets: [
          {},
          {},
          {},
          { borderColor: 'var(--series-3)' },
          { borderColor: 'var(--series-4)', data: [{ y: 300 }] },
        ],
      },
    },
  });
});

test('a curve that another one would hide is drawn wider', () => {
  const points = [2, 4].map((x) => ({ x, law: 4, reference: 4, own: 4, beside: [4, x] }));
  const { chart } = lawView({
    title: '',
    law: '4',
    x: { label: 'x' },
    y: { label: 'y' },
    beside: ['equal', 'crossing'],
    points,
  });
  expect(chart).toMatchObject({ data: { datasets: [1.5, 1.5, 1.5, 7, 1.5].map((borderWidth) => ({ borderWidth })) } });
});
