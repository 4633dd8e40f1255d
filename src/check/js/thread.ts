/** The life of a simulated thread: it loads the modules, runs its part of the scenario, and then its event loop. */
import { EventEmitter } from 'node:events';
import type { Bundle } from './bundle.ts';
import { Execution, type Responder } from './execution.ts';
import { LAST_TASK } from './history.ts';
import type { Machine, Thread } from './machine.ts';
import { WORKER_QUEUE, workerBuffer } from './mailboxes.ts';
import { connectToParent } from './node/child-process.ts';
import { clone } from './node/clone.ts';
import { channel } from './node/diagnostics.ts';
import { notModelled } from './node/gaps.ts';
import { createGlobals } from './node/globals.ts';
import { Lifetime, type Role } from './node/lifetime.ts';
import { MessagePort, unpack } from './node/ports.ts';
import { threadProcess } from './node/process.ts';
import { ownThread, startWorker } from './node/worker.ts';
import { perThread, running, setRunning } from './running.ts';
import type { Scenario, Self } from './scenario.ts';

/** What the main thread gives to its workers. */
interface Inheritance {
  readonly data: unknown;
  readonly environment: Map<unknown, unknown>;
}

/** On the main thread, by the id of each other thread of the scenario: resolves after its exit event. */
const exits = perThread((): Promise<void>[] => []);

const postToNobody = notModelled('parentPort in one of its threads', 'Start that code with new Worker.');

export class ThreadRunner {
  readonly #bundle: Bundle;
  readonly #scenario: Scenario;
  readonly #machine: Machine;
  /** The same in each execution of the main thread, which comes before any of a worker. */
  #inheritance: Inheritance = { data: undefined, environment: new Map() };

  constructor(bundle: Bundle, scenario: Scenario, machine: Machine) {
    this.#bundle = bundle;
    this.#scenario = scenario;
    this.#machine = machine;
  }

  /** Executes a thread from its start until `respond` abandons it. */
  execute(thread: Thread, respond: Responder, onMark?: Execution['onMark']): Promise<void> {
    const execution = new Execution(thread.id, this.#machine, respond);
    execution.onMark = onMark;
    setRunning(execution);
    const role = this.#roleOf(thread);
    const lifetime = new Lifetime(execution, role);
    let turn = (): void => {
      turn = () => lifetime.turn();
      if (lifetime.endsAsInNode) void lifetime.run(() => this.#runProgram(thread, lifetime));
      else this.#runPart(thread, lifetime);
    };
    // Each turn is a real callback, after which Node.js runs the ticks and microtasks and reports unhandled rejections.
    return new Promise((resolve) => {
      const next = (): void => {
        const isOver = execution.isAbandoned && !execution.hasTicksLeft;
        if (execution.hasTicksLeft) execution.hasTicksLeft = false;
        else if (!isOver) execution.guard(turn);
        if (isOver) resolve();
        else setImmediate(next);
      };
      setImmediate(next);
    });
  }

  #roleOf({ isWorker, name }: Thread): Role {
    const scenario = this.#scenario;
    if (isWorker) return 'worker';
    if (scenario.isProcess) return scenario.argv ? 'program' : 'process';
    if (scenario.keepsAlive) return 'kept';
    return scenario.exits?.includes(name) ? 'exits' : 'stays';
  }

  async #runProgram({ isWorker }: Thread, lifetime: Lifetime): Promise<unknown> {
    const run = this.#bundle.run ?? running().uses('new Worker');
    if (isWorker) {
      const main = startWorker();
      if (ownThread().isChildProcess) connectToParent();
      return run(createGlobals(), main);
    }
    running().perform({ kind: 'begin' });
    const { argv } = this.#scenario;
    if (argv) {
      threadProcess().argv.push(...argv);
      return run(createGlobals(), 'entry');
    }
    const { exports } = await run(createGlobals());
    return this.#scenario.threads.main(undefined, this.#self(exports, lifetime));
  }

  #runPart({ id, name }: Thread, lifetime: Lifetime): void {
    const { prepare, threads, last } = this.#scenario;
    const inherited = id === 0 ? undefined : unpack(this.#inheritance);
    if (inherited) Object.assign(ownThread(), { environment: inherited.environment, parentPort: unconnectedPort() });
    try {
      const self = this.#self(this.#bundle.evaluate(createGlobals()), lifetime);
      const sent = inherited ? inherited.data : this.#spawn(self);
      const data = prepare ? prepare(sent, self) : sent;
      running().perform({ kind: 'begin' });
      running().onTask(LAST_TASK, () => lifetime.run(() => last?.(data, self)));
      void lifetime.run(() => threads[name]?.(data, self));
    } catch (error) {
      running().fail(error);
    }
  }

  /** Returns the scenario's data. Each thread gets the ports in it, as if they were transferred to the one that uses them. */
  #spawn(self: Self): unknown {
    const data = this.#scenario.setup(self);
    this.#inheritance = clone({ data, environment: ownThread().environment }, MessagePort.inTransit);
    for (const { id, isWorker } of this.#machine.threads.slice(1)) if (!isWorker) announce(id);
    running().perform({ kind: 'spawn' });
    return data;
  }

  #self(library: unknown, lifetime: Lifetime): Self {
    const execution = running();
    const until = (kind: 'untilAsleep' | 'untilNoted' | 'untilDone', names: readonly string[]): void => {
      for (const name of names) execution.perform({ kind, value: this.#machine.threadNamed(name).id });
    };
    return {
      name: this.#machine.threads[execution.threadId].name,
      library,
      note(detail) {
        execution.perform({ kind: 'note', detail });
        execution.checkpoint();
      },
      noteOf: (name) =>
        this.#machine.notes.get(execution.perform({ kind: 'noteOf', value: this.#machine.threadNamed(name).id })),
      delay: (ms) => execution.later({ kind: 'timer', operand: 1000 * ms }),
      exitOf: (name) => exits()[this.#machine.threadNamed(name).id],
      untilAsleep: (...names) => until('untilAsleep', names),
      untilNoted: (...names) => until('untilNoted', names),
      untilDone: (...names) => until('untilDone', names),
      dropWeakRefs: () => void execution.generation++,
      crash: () => lifetime.exit(1),
      terminate: () => execution.perform({ kind: 'exit', value: 1 }) as never,
    };
  }
}

/** Tells the main thread that it has started a thread, which keeps its event loop alive until the exit event. */
function announce(threadId: number): void {
  const worker = Object.assign(new EventEmitter(), {
    threadId,
    postMessage: () => running().uses('a message to one of its threads'),
  });
  running().refs.add(threadId);
  exits()[threadId] = new Promise((resolve) =>
    running().onTask(threadId, (code) => {
      worker.emit('exit', code);
      resolve();
    }),
  );
  channel('worker_threads').publish({ worker });
}

/** The `parentPort` of a scenario's thread, to which the main thread has no access. */
function unconnectedPort(): MessagePort {
  const queue = running().cellAt(workerBuffer(running().threadId), WORKER_QUEUE.CHILD, 4);
  return Object.assign(new MessagePort(queue), { postMessage: postToNobody });
}
