/** The grader of exercise 6.3 accepts other designs and rejects subtle bugs, and its comparisons show the known results. */
import { expect, test } from 'vitest';
import type { Call } from '../../labs/litmus/exercises/6.3-session-guarantees/sessions.ts';
import { exerciseFolders, exerciseIn } from '../../src/course/find.ts';
import { lawCurves } from '../../src/course/law-curves.ts';
import { load } from '../../src/course/load.ts';
import { type Variant, verdictOf } from './variants.ts';

/** As in Bayou: replicas exchange ordered logs, and a token records the server's whole vector. */
const WHOLE_LOGS = {
  'init:': 'context.state = { log: [], queue: [] };',
  'onMessage:': `const { state, self } = context;
    const vector = () => Object.fromEntries(state.log.map(([origin, count]) => [origin, count]));
    if (message.type !== 'log') state.queue.unshift(message);
    else {
      const known = vector();
      state.log.push(...message.log.filter(([origin, count]) => count > (known[origin] ?? 0)));
    }
    state.queue = state.queue.filter(({ type, value, guarantees: wants, token, msg_id }) => {
      const vectors = [...(token ?? [{}, {}])];
      const isWrite = type === 'write';
      const needs = isWrite ? [wants.writesFollowReads, wants.monotonicWrites] : [wants.monotonicReads, wants.readYourWrites];
      if (vectors.some((one, nth) => needs[nth] && !covers(vector(), one))) return true;
      if (isWrite) {
        state.log.push([self, (vector()[self] ?? 0) + 1, value]);
        for (const peer of context.peers) context.send(peer, { type: 'log', log: state.log });
      }
      vectors[+isWrite] = join(vectors[+isWrite], vector());
      context.send('c1', { type: type + '_ok', values: state.log.map((entry) => entry[2]), token: vectors, in_reply_to: msg_id });
    });`,
};

const AFTER = 'after: { ...state.applied }';
const dependingOn = (vector: string) => `after: join(${vector}, { [self]: state.applied[self] })`;
const WRITTEN = 'request.guarantees.monotonicWrites ? written : {}';
const READ = 'request.guarantees.writesFollowReads ? read : {}';

test.each<[string, Variant]>([
  ['whole logs', { holes: WHOLE_LOGS }],
  [
    "updates that depend only on their session's token",
    { replace: [[AFTER, dependingOn(`join(${WRITTEN}, ${READ})`)]] },
  ],
  [
    'replicas that relay updates',
    {
      replace: [
        [
          "if (message.type === 'update') state.early.push(message);",
          `if (message.type === 'update') {
            state.early.push(message);
            if (from === message.origin) for (const peer of context.peers) context.send(peer, message);
          }`,
        ],
      ],
    },
  ],
])('accepts %s', async (_, variant) => {
  expect(await verdictOf('6.3', variant)).toBe('pass');
});

test.each([
  [AFTER, dependingOn(WRITTEN), /^writes follow reads: .* writes follow reads is violated/],
  [AFTER, dependingOn(READ), /^monotonic writes: .* monotonic writes is violated/],
  ['guarantees.readYourWrites', 'true', /^no guarantees: .* order no earlier request/],
  ['guarantees.monotonicWrites', '$& || guarantees.readYourWrites', /^read your writes: .* order no earlier request/],
  ['(!needsWrites || covers(applied, token.written)) &&', 'needsWrites ? covers(applied, token.written) :', /^mixed/],
  ['>= b[key]', '=== b[key]', /^no guarantees: .* misses/],
  ['values: state.values,', 'values: state.values.toSorted(),', /^monotonic writes: .* before /],
  ['values: state.values,', 'values: state.values.filter(Boolean),', /^no guarantees: .* misses/],
  ['values: state.values,', 'values: state.values.slice(-100),', /^long sessions: /],
  ['values: state.values,', 'values: state.values.map((value) => [value]),', /no client has written/],
  ['values: state.values,', 'values: state.values.slice(-256),', /^backlog: /],
  ['state.early.push(message);', 'state.early.length < 128 && $&', /^backlog: /],
  ['state.waiting.push(', 'state.waiting.length < 32 && $&', /^backlog: .* never answered/],
  ['!ready.includes(one)', "$& || one.request.type === 'read'", /^no guarantees: .* answered a second time/],
  ['values: state.values,', '', /Expected an array of values/],
  ["client, { type: 'write_ok'", "client, { type: 'ok'", /Expected 'write_ok'/],
  [
    'state.waiting.push({ client: from, request: message })',
    'state.waiting = [{ client: from, request: message }]',
    /never answered/,
  ],
  [
    '=> isReady(state, request))',
    '=> isReady(state, request) && (request === message || state.early.length === 0))',
    /answered only at/,
  ],
  ['{ [self]: state.applied[self] }', '{ [self]: state.applied[self], ["#" + request.value]: 0 }', /The token after/],
  [
    'state.early.push(message);',
    '{ $& for (const peer of context.peers) context.send(peer, message); }',
    /sent more than/,
  ],
])('rejects %s changed to %s', async (text, replacement, verdict) => {
  expect(await verdictOf('6.3', { replace: [[text, replacement]] })).toMatch(verdict);
});

test.each([
  ['Lamport timestamps', 'Math.max(0, ...state.times.values()) + 1', /^pass$/],
  ['wall clocks', 'node.wallClock()', /^clock skew: .* is violated/],
])('judges a board that is sorted by %s', async (_, time, verdict) => {
  const replace: Variant['replace'] = [
    ['values: [], applied', 'times: new Map(), $&'],
    [AFTER, `$&, time: ${time}`],
    ['{ origin, value, after }', '{ origin, value, after, time }'],
    ['state.values.push(value);', '$& state.times.set(value, time);'],
    ['values: state.values,', 'values: state.values.toSorted((a, b) => state.times.get(a) - state.times.get(b)),'],
  ];
  expect(await verdictOf('6.3', { replace })).toMatch(verdict);
});

test('the trace of a failure ends with the wrong reply', async () => {
  const { judge } = await import('../../labs/litmus/exercises/6.3-session-guarantees/judge.ts');
  const { eventual } = await import('../../labs/litmus/exercises/6.3-session-guarantees/eventual.ts');
  const { writeThenRead } = await import('../../labs/litmus/exercises/6.3-session-guarantees/scenarios.ts');
  const { runSessions } = await import('../../labs/litmus/exercises/6.3-session-guarantees/sessions.ts');
  const history = runSessions(eventual, { ...writeThenRead(1, false, 1), lagMs: () => 1000 });
  const unfinished = { fate: 'on its way' };
  expect(judge(history)).toMatchObject({ story: { trace: { flights: [unfinished, unfinished] } } });
});

test('a violation names the guarantee and the pair of requests, and is not causal', async () => {
  // Only now: 'crosscore/exercise' resolves once an exercise has been loaded.
  const { isCausal, violation } = await import('../../labs/litmus/exercises/6.3-session-guarantees/anomalies.ts');
  const guarantees = { readYourWrites: true, monotonicReads: true, monotonicWrites: true, writesFollowReads: true };
  const call = (name: string, replica: string, atMs: number, fields: Partial<Call>, earlier: Call[] = []): Call => ({
    ...{ session: { name, guarantees, steps: [] }, replica, atMs, repliedMs: atMs, thinkMs: 1, earlier, ...fields },
  });
  const seen = call('Bob', 'b', 2, { reply: { type: 'read_ok', values: ['question'] } });
  const history = (values: string[]) => [
    call('Ann', 'a', 1, { value: 'question' }),
    seen,
    call('Bob', 'b', 3, { value: 'answer' }, [seen]),
    call('Cy', 'c', 4, { reply: { type: 'read_ok', values } }),
  ];
  expect(violation(history(['answer']), 'writesFollowReads')?.sentence).toMatch(
    /writes follow reads.*Bob.*3 ms.*Bob.*2 ms.*Cy.*4 ms/,
  );
  const results = [['answer'], ['answer', 'question'], ['question', 'answer'], []];
  expect(results.map((values) => isCausal(history(values)))).toEqual([false, false, true, true]);
});

const found = await exerciseIn(exerciseFolders().find((path) => path.includes('6.3-'))!);
const solution = await load(found, found.solution);

test('read your writes turns stale reads into waits, except in sticky sessions', async () => {
  const { points } = await lawCurves(found.exercise.chart!, solution, solution);
  for (const { own, law, beside } of points) {
    const [sticky, eventual, stable] = beside!;
    expect(Math.abs(own - law)).toBeLessThan(5);
    expect([sticky, eventual]).toEqual([0, own]);
    expect(stable).toBeGreaterThan(own);
  }
});

test('read your writes and causal consistency are sticky available, and the other three totally available', async () => {
  const [{ head, rows }] = found.exercise.tables!;
  const failures = (await rows(solution)).map((row) => [row[0], head.filter((_, at) => Number(row[at]) > 0).join(' ')]);
  expect(Object.fromEntries(failures)).toEqual({
    'eventual, sticky': 'MW WFR causal',
    'eventual, roaming': 'RYW MR MW WFR causal',
    'causal, sticky': '',
    'causal, roaming': 'RYW MR MW WFR causal',
    'stable, sticky': 'RYW causal',
    'stable, roaming': 'RYW causal',
    'yours, sticky': '',
    'yours, roaming': 'blocked',
  });
});
