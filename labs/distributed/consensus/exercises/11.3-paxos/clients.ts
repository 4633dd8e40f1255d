/** The world around the program: who takes which part, what clients ask for, and what they learn. */
import {
  CLIENT,
  type Context,
  type Decision,
  type NodeEvent,
  type NodeProgram,
  relay,
  relayWrapped,
  step,
  type Topology,
  wrap,
} from 'crosscore/exercise';
import type { Disk, Message, State } from './solution.ts';

export type Paxos = NodeProgram<State, Message, Disk>;
type PaxosContext = Context<State, Message, Disk>;

/** What the first client of each proposer wants, and what the clients after a crash want. */
const WISHES: Readonly<Record<string, readonly [string, string]>> = { p1: ['red', 'orange'], p2: ['green', 'blue'] };
export const WANTED = Object.values(WISHES).flat();

/** Proposers p1, p2 … and acceptors a1, a2 …: each knows all of the other kind. */
export function roles(proposers: number, acceptors: number): Topology {
  const names = (letter: string, count: number): string[] =>
    Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);
  const [p, a] = [names('p', proposers), names('a', acceptors)];
  return Object.fromEntries([...p.map((name) => [name, a]), ...a.map((name) => [name, p])]);
}

/** These clients are not on the network and need no reply: they read `state.decided`. */
function handle(program: Paxos, context: PaxosContext, event: NodeEvent<Message>): void {
  for (const { to, message } of relayWrapped(program, context, event)) if (to !== CLIENT) context.send(to, message);
}

function propose(program: Paxos, context: PaxosContext, value: string): void {
  handle(program, context, { kind: 'message', from: CLIENT, message: { type: 'propose', value } });
}

/** Each proposer has a timer for each of the `values`: when the scheduler fires it, a client asks for that value. */
export function withScheduledClients(program: Paxos, values: readonly string[]): Paxos {
  return wrap({
    onEvent(context, event) {
      handle(program, context, event);
      if (event.kind === 'init' && context.self.startsWith('p')) for (const value of values) context.setTimer(value, 0);
    },
    onTimer(context, value) {
      context.note(`a client asks for ${value}`);
      propose(program, context, value);
      context.setTimer(value, 0);
    },
  });
}

/** Clients ask all proposers at once, and those in `retries` again, at most so often, until there is a decision. */
export function withClients(program: Paxos, retries: Readonly<Record<string, number>>): Paxos {
  const ask = (context: PaxosContext, value: string, nth: number): void => {
    propose(program, context, value);
    if (nth < (retries[context.self] ?? 0)) context.setTimer(value, 500, 1500);
  };
  return wrap({
    onEvent(context, event) {
      const value = event.kind === 'init' && WISHES[context.self]?.[context.disk === null ? 0 : 1];
      handle(program, context, event);
      if (value) ask(context, value, 0);
    },
    onTimer(context, value) {
      if (decisionIn(context.state) === null) ask(context, value, 1);
    },
  });
}

/** `null`: none. The program may have left anything in its state. */
export function decisionIn(state: State | undefined): string | null {
  return state?.decided ?? null;
}

/** Adds each decision to `decisions`, in whichever handler it is made. */
export function observed(program: Paxos, decisions: Decision[]): Paxos {
  const observe = (context: PaxosContext, event: NodeEvent<Message>): void => {
    const before = decisionIn(context.state);
    const effects = step(program, context, event, context);
    const decided = decisionIn(context.state);
    // The note comes first, since the step's messages may announce the decision.
    if (decided !== null && decided !== before) {
      decisions.push({ node: context.self, value: decided, atMs: context.now() });
      context.note(`decides ${decided}`);
    }
    for (const name of effects.cancelled) context.cancelTimer(name);
    for (const { name, leastMs, mostMs } of effects.timers) context.setTimer(name, leastMs, mostMs);
    for (const { to, message } of relay(context, effects)) context.send(to, message);
  };
  return {
    init: (context) => observe(context, { kind: 'init' }),
    onMessage: (context, from, message) => observe(context, { kind: 'message', from, message }),
    onTimer: (context, name) => observe(context, { kind: 'timer', name }),
  };
}

/** The program, with timers that never fire. `onSet` is called when it sets one. */
export function withoutTimers(program: Paxos, onSet: () => void): Paxos {
  const run = (context: PaxosContext, event: NodeEvent<Message>): void => {
    const effects = step(program, context, event, context);
    for (const { to, message } of relay(context, effects)) context.send(to, message);
    if (effects.timers.length > 0) onSet();
  };
  return {
    init: (context) => run(context, { kind: 'init' }),
    onMessage: (context, from, message) => run(context, { kind: 'message', from, message }),
  };
}
