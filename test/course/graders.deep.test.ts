/** Graders leave a node program's timers, messages and state to it. */
import { expect, test } from 'vitest';
import link from '../../labs/distributed/links/exercises/3.1-reliable-link/solution.ts';
import type { Program } from '../../labs/distributed/nodes/exercises/2.2-who-died/runs.ts';
import lease from '../../labs/distributed/nodes/exercises/2.2-who-died/solution.ts';
import { climb } from '../../src/course/climb.ts';
import type { Exercise } from '../../src/course/exercise.ts';
import { CLIENT, Network } from '../../src/net/network.ts';
import type { NodeProgram } from '../../src/net/program.ts';
import { stepWrapped, wrap } from '../../src/net/wrap.ts';
import { type Paxos, paxos, roles, withClients } from '../net/paxos.ts';

// After the loader's hooks, which resolve `crosscore/exercise`.
const { default: paxosExercise } = await import('../../labs/distributed/consensus/exercises/11.3-paxos/exercise.ts');
const { everyOrder } = await import('../../labs/distributed/consensus/exercises/11.3-paxos/trials.ts');
const { default: linkExercise } = await import('../../labs/distributed/links/exercises/3.1-reliable-link/exercise.ts');
const { default: leaseExercise } = await import('../../labs/distributed/nodes/exercises/2.2-who-died/exercise.ts');
const { watch } = await import('../../labs/distributed/nodes/exercises/2.2-who-died/runs.ts');

async function verdictOn<P>(exercise: Exercise<P>, program: NoInfer<P>): Promise<string> {
  const results = await Array.fromAsync(climb(exercise, { path: 'none.ts', program }, { effort: 'quick' }));
  const { outcome } = results[results.length - 1];
  return outcome.verdict === 'pass' ? 'pass' : outcome.sentence;
}

/** Also the names that the graders use themselves. */
const NAMES = ['retry', 'red', '', '{"type":"write"}', 'program {"name":"x"}', 7 as never];

test.for<[string, string, NodeProgram, (program: never) => unknown]>([
  ['11.3', 'p1', paxos, (program) => new Network(withClients(program, { p1: 1 }), roles(1, 3)).run(2000)],
  ['2.2', 'w1', lease, (program) => watch(program, 2000)],
])('%s: each timer of the program reaches it once, under its name', ([, node, solution, run]) => {
  const fired: string[] = [];
  const program: NodeProgram = {
    ...solution,
    init(context) {
      solution.init(context);
      if (context.self === node) for (const [nth, name] of NAMES.entries()) context.setTimer(name, 10 + nth);
    },
    onTimer: (_, name) => fired.push(name),
  };
  run(program as never);
  expect(fired.filter((name) => name !== 'heartbeat' && name !== 'write' && name !== 'check')).toEqual(NAMES);
});

const withTimer = (onTimer: NonNullable<Paxos['onTimer']>): Paxos => ({
  init: paxos.init,
  onMessage(context, from, message) {
    paxos.onMessage(context, from, message);
    if (message.type === 'propose') context.setTimer('retry', 2000, 4000);
  },
  onTimer,
});

class Delegating implements Paxos {
  readonly #inner: Paxos = paxos;
  init(...args: Parameters<Paxos['init']>) {
    this.#inner.init(...args);
  }
  onMessage(...args: Parameters<Paxos['onMessage']>) {
    this.#inner.onMessage(...args);
  }
}

test.for<[string, Paxos]>([
  [
    'retries with higher ballots until it has decided',
    withTimer((context) => {
      if (context.state.decided !== null) return;
      paxos.onMessage(context, context.self, { type: 'propose', value: context.state.value });
      context.setTimer('retry', 2000, 4000);
    }),
  ],
  [
    'replies to its client',
    {
      init: paxos.init,
      onMessage(context, from, message) {
        if (from === CLIENT) context.send(from, { type: 'ok', in_reply_to: message.msg_id } as never);
        paxos.onMessage(context, from, message);
      },
    },
  ],
  [
    'keeps no decision at acceptors',
    {
      ...paxos,
      init(context) {
        paxos.init(context);
        if (context.self.startsWith('a')) context.state = {} as never;
      },
    },
  ],
  ['is an instance of a class', new Delegating()],
])('11.3 accepts a program that %s', async ([, program]) => {
  expect(await verdictOn(paxosExercise, program)).toBe('pass');
});

test('11.3 notices a wrong decision that is made in a timer', async () => {
  const program = withTimer(({ state }) => {
    state.decided ??= state.value;
  });
  expect(await verdictOn(paxosExercise, program)).toMatch(/^p\d decided \w+ at .*, but p\d decided /);
  expect(everyOrder(program, 0)).toMatchObject({ verdict: 'fail', story: { kind: 'network' } });
});

test('11.3 does not blame a retransmission for another mistake', () => {
  const program: Paxos = {
    init: paxos.init,
    onMessage(context, from, message) {
      paxos.onMessage(context, from, message.type === 'promise' ? { ...message, accepted: null } : message);
      if (message.type === 'propose') context.setTimer('again', 50);
    },
    onTimer(context) {
      for (const peer of context.peers) context.send(peer, { type: 'prepare', ballot: context.state.ballot });
    },
  };
  expect(paxosExercise.rungs[1].try({ path: 'none.ts', program }, { size: 3, seed: 1, effort: 'quick' })).toMatchObject(
    {
      sentence: expect.stringContaining('although a1 had reported red'),
    },
  );
});

const afterMessage = (more: Program['onMessage']): Program => ({
  ...lease,
  onMessage(context, from, message) {
    lease.onMessage(context, from, message);
    more(context, from, message);
  },
});

test.for<[string, Program]>([
  [
    "renews the supervisor's lease object with each heartbeat",
    afterMessage((context, _, { type }) => {
      if (type === 'heartbeat') context.state.lease = { ...context.state.lease, endsMs: context.now() + 500 };
    }),
  ],
  [
    'writes as soon as it hears of its lease, and remembers that in state.written',
    afterMessage((context, _, message) => {
      if (message.type !== 'lease' || message.holder !== context.self) return;
      context.state.written = { lease: message.number, value: `${context.self} early ${context.now()}` };
      context.send('store', { type: 'write', ...context.state.written });
    }),
  ],
  [
    'updates state.written in place',
    {
      ...lease,
      onMessage(context, from, message) {
        if (message.type !== 'write') lease.onMessage(context, from, message);
        else if (message.lease >= context.state.written.lease) Object.assign(context.state.written, message);
      },
    },
  ],
])('2.2 accepts a program that %s', async ([, program]) => {
  expect(await verdictOn(leaseExercise, program)).toBe('pass');
});

test("2.2 keeps a timer's notes, and does not redirect a 'write' for another node to the store", () => {
  const program: Program = {
    ...lease,
    onTimer(context) {
      if (context.self !== 'w1') return;
      context.note('mine');
      context.send('w2', { type: 'write', lease: 0, value: 'x' });
    },
  };
  const { flights, notes } = watch(program, 150).trace;
  expect(flights.map(({ to }) => to)).toEqual(['w2', 'w2']);
  expect(notes.map(({ text }) => text)).toContain('mine');
});

test('3.1 limits a message to one letter, whatever its fields are called', async () => {
  const renamed = (more: object) =>
    wrap<never, never, never>({
      onEvent(context, event) {
        const { message } = event as { message?: { payload?: string } };
        const own = message ? { ...event, message: { ...message, letter: message.payload } } : event;
        for (const { to, message } of stepWrapped(link as NodeProgram<never, never, never>, context, own as never)) {
          const { letter, ...rest } = message as { letter?: string };
          context.send(to, { ...rest, payload: letter, ...more } as never);
        }
      },
      onTimer() {},
    });
  expect(await verdictOn(linkExercise, renamed({}))).toBe('pass');
  expect(await verdictOn(linkExercise, renamed({ rest: [...'balloon'].slice(0, 2) }))).toMatch(/room for one letter/);
});
