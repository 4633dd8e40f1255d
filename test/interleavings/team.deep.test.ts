/** A team's rounds in the model checker: each index runs once, without a data race or a lost wake-up. */
import assert from 'node:assert/strict';
import { expect, test } from 'vitest';
import { bundle } from '../../src/check/js/bundle.ts';
import { check } from '../../src/check/js/check.ts';
import { running } from '../../src/check/js/running.ts';
import type { Body, Scenario } from '../../src/check/js/scenario.ts';
import { budgetOf } from './budget.ts';
import * as parts from './team-parts.ts';

type Library = typeof parts;
type Thread = Body<Library, parts.TeamMemory>;

const { ASYNC, STATIC } = parts;
const code = await bundle(`${import.meta.dirname}/team-parts.ts`, { reusesFunctions: true });
const budget = budgetOf(Number(process.env.INTERLEAVINGS_RUNS ?? 2000));
const LENGTH = 3;

/** With plain accesses, so a missing synchronization is a data race. */
function increment(from: number, to: number, cells: unknown, amount: number): void {
  for (let i = from; i < to; i++) (cells as Float64Array)[i] += amount;
}

const caller =
  (threads: number, kinds: readonly number[]): Thread =>
  async (memory, { library }) => {
    const own = new library.Caller(memory.control, threads);
    running().refs.add(own);
    for (const [round, kind] of kinds.entries()) {
      const isStatic = (kind & STATIC) !== 0;
      library.writeLoop(
        memory,
        { body: 0, from: 0, to: LENGTH, grain: 1, isStatic, isReduction: false, args: [2 ** round] },
        LENGTH,
      );
      own.fork(kind);
      if (kind & ASYNC) await own.joinAsync();
      else {
        library.runLoop(memory, 0, new library.BoundBodies([increment], memory.partials, memory.args));
        own.join();
      }
      if (library.isStopped(memory.control)) break;
      for (let i = 0; i < LENGTH; i++) assert.equal(memory.partials[i], 2 ** (round + 1) - 1);
    }
    own.announceData(); // ends the members
  };

const member =
  (self: number): Thread =>
  (memory, { library }) => {
    let isOver = false;
    const own = new library.Member(memory.control, self, {
      work: () => library.runLoop(memory, self, new library.BoundBodies([increment], memory.partials, memory.args)),
      receiveData() {
        isOver = true;
      },
    });
    while (!isOver) own.serve();
  };

async function failureOf(size: number, scenario: Omit<Scenario<Library, parts.TeamMemory>, 'setup'>) {
  const { failure } = await check(
    code,
    { ...scenario, setup: ({ library }) => library.createTeamMemory(size) },
    { ...budget, required: { bound: 2, timeoutMs: Infinity } },
  );
  return failure;
}

test.each([
  ['dynamic loops', 2, [0, 0, 0], [1]],
  ['three threads', 3, [0, 0], [1, 2]],
  ['a member that never wakes', 3, [0, 0], [2]],
  ['static and dynamic loops', 2, [STATIC, 0, STATIC], [1]],
  ['async and blocking loops', 2, [ASYNC, 0], [0, 1]],
  ['a static async loop', 2, [ASYNC | STATIC], [0, 1]],
  ['async loops of one thread', 1, [ASYNC, 0, ASYNC], [0]],
])('%s', async (_, size, kinds, members) => {
  const others = Object.fromEntries(members.map((self) => [`member ${self}`, member(self)]));
  expect(await failureOf(size, { threads: { main: caller(size, kinds), ...others } })).toBeUndefined();
});

test.each([0, STATIC])('a member that dies anywhere in a loop of kind %i leaves no caller waiting', async (kind) => {
  const main: Thread = async ({ control }, { library, exitOf }) => {
    await exitOf('victim');
    library.markEnded(control, 1);
  };
  const blocking: Thread = async (memory, self) => {
    await caller(2, [kind])(memory, self);
    running().refs.clear();
  };
  const threads = { main, blocking, victim: member(1) };
  expect(await failureOf(2, { threads, victim: 'victim', exits: ['victim'] })).toBeUndefined();
});
