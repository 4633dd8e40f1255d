/** A team's rounds in the model checker: each index runs once, without a data race or a lost wake-up. */

import assert from 'node:assert/strict';
import { expect, test } from 'vitest';
import { type Bundle, bundle } from '../../src/check/js/bundle.ts';
import { check } from '../../src/check/js/check.ts';
import { running } from '../../src/check/js/running.ts';
import type { Body, Scenario } from '../../src/check/js/scenario.ts';
import type { DataCopy } from '../../src/library/team/data-copy.ts';
import { budgetOf } from './budget.ts';
import { findDeletions } from './deletions.ts';
import * as parts from './team-parts.ts';

type Library = typeof parts;
type Thread = Body<Library, parts.TeamMemory>;

const { ASYNC, STATIC } = parts;
const ENTRY = `${import.meta.dirname}/team-parts.ts`;
const code = await bundle(ENTRY, { reusesFunctions: true });
const budget = {
  ...budgetOf(Number(process.env.INTERLEAVINGS_RUNS ?? 2000)),
  required: { bound: 2, timeoutMs: Infinity },
};
const LENGTH = 3;
/** With plain accesses, so a missing synchronization is a data race. */
function increment(from: number, to: number, cells: unknown, amount: number): void {
  for (let i = from; i < to; i++) (cells as Float64Array)[i] += amount;
}

function work(library: Library, memory: parts.TeamMemory, self: number): void {
  const data = { value: memory.partials, requireUnchanged() {}, restore() {} } as unknown as DataCopy;
  library.runLoop(memory, self, new library.BoundBodies([increment], data, memory.args, true), () => {});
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
        { body: 0, from: 0, to: LENGTH, grain: 1, isStatic, keeps: parts.NOTHING, args: [2 ** round] },
        LENGTH,
      );
      own.fork(kind);
      if (kind & ASYNC) await own.joinAsync();
      else {
        work(library, memory, 0);
        own.join();
      }
      if (library.isStopped(memory.control)) break;
      for (let i = 0; i < LENGTH; i++) assert.equal(memory.partials[i], 2 ** (round + 1) - 1);
    }
    running().refs.delete(own);
    library.announce(memory.control); // ends the members
  };

const member =
  (self: number): Thread =>
  (memory, { library }) => {
    let isOver = false;
    const own = new library.Member(memory.control, self, {
      work: () => work(library, memory, self),
      receiveData() {
        isOver = true;
      },
    });
    while (!isOver) own.serve();
  };

type TeamScenario = Scenario<Library, parts.TeamMemory>;

function rounds(size: number, kinds: number[], members: number[]): TeamScenario {
  const others = Object.fromEntries(members.map((self) => [`member ${self}`, member(self)]));
  return { setup: ({ library }) => library.createTeamMemory(size), threads: { main: caller(size, kinds), ...others } };
}

function death(kind: number): TeamScenario {
  const main: Thread = async ({ control }, { library, exitOf }) => {
    await exitOf('victim');
    library.markEnded(control, 1);
  };
  const threads = { main, blocking: caller(2, [kind]), victim: member(1) };
  return { ...rounds(2, [], []), threads, victim: 'victim', exits: ['victim'] };
}

/** Each loop has its own data, which the caller announces before the round and withdraws after it. */
function ownData(kinds: readonly number[]): TeamScenario {
  const main: Thread = (memory, { library }) => {
    const own = new library.Caller(memory.control, 2);
    for (const [round, kind] of kinds.entries()) {
      library.announce(memory.control);
      memory.args[0] = 2 * round + 1;
      own.fork(kind);
      own.join();
      library.announce(memory.control);
    }
  };
  const reader: Thread = (memory, { library }) => {
    let updates = 0;
    const own = new library.Member(memory.control, 1, {
      work: () => assert.equal(updates, memory.args[0]),
      receiveData: () => void updates++,
    });
    while (updates < 2 * kinds.length) own.serve();
  };
  return { ...rounds(2, [], []), threads: { main, reader } };
}

const SCENARIOS = {
  'loops with their own data': ownData([0, STATIC, 0]),
  'a static async loop': rounds(2, [ASYNC | STATIC], [0, 1]),
  'a member dies in a static loop': death(STATIC),
  'a member dies in a dynamic loop': death(0),
  'dynamic loops': rounds(2, [0, 0, 0], [1]),
  'three threads': rounds(3, [0, 0], [1, 2]),
  'a member that never wakes': rounds(3, [0, 0], [2]),
  'static and dynamic loops': rounds(2, [STATIC, 0, STATIC], [1]),
  'async and blocking loops': rounds(2, [ASYNC, 0], [0, 1]),
  'async loops of one thread': rounds(1, [ASYNC, 0, ASYNC], [0]),
};

const failureOf = async (bundled: Bundle, scenario: TeamScenario) => (await check(bundled, scenario, budget)).failure;

test.each(Object.entries(SCENARIOS))('%s', async (_, scenario) => {
  expect(await failureOf(code, scenario)).toBeUndefined();
});

test.each(await findDeletions(ENTRY, /^src\/library\/team/))('a scenario fails without $name', async (deletion) => {
  let failure: string | undefined;
  for (const scenario of Object.values(SCENARIOS)) failure ??= await failureOf(deletion.bundle(), scenario);
  expect(failure).toContain('Deadlock');
});
