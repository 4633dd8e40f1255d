/** The links between a pool and its threads, in all interleavings: no lost wake-up, no data race, one owner per message. */
import assert from 'node:assert/strict';
import type { MessagePort } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { type Bundle, bundle } from '../../src/check/js/bundle.ts';
import { check } from '../../src/check/js/check.ts';
import { running } from '../../src/check/js/running.ts';
import type { Body, Scenario, Self } from '../../src/check/js/scenario.ts';
import type { LinkEnd } from '../../src/library/pool/pool-link.ts';
import { budgetOf, QUICK_RUNS } from './budget.ts';
import { findDeletions } from './deletions.ts';
import type * as Parts from './pool-parts.ts';

type Library = typeof Parts;
type Links = [pool: LinkEnd, thread: LinkEnd][];

const ENTRY = `${import.meta.dirname}/pool-parts.ts`;
const TARGET = { id: 0, module: '', name: '', keepsBuffers: false };
const PORT = { on() {} } as unknown as MessagePort;

const setup =
  (threads: number) =>
  ({ library }: Self<Library>): Links => {
    const event = library.createEvent();
    return Array.from({ length: threads }, () => library.createLink(event));
  };

/** One side's links, and how it waits for any of them. */
function connect({ library }: Self<Library>, ends: readonly LinkEnd[], isInterrupted = () => false) {
  const links = ends.map((end) => new library.Link(end, PORT, () => {}));
  const isReady = () => links.some((link) => link.hasMessage) || isInterrupted();
  const waiter = new library.Waiter(ends[0].event, 'to-probe', isReady);
  async function receive(): Promise<unknown> {
    running().refs.add(PORT); // keeps the event loop alive
    if (!waiter.poll()) while (!isReady()) await waiter.sleep();
    running().refs.delete(PORT);
    return links.find((link) => link.hasMessage)?.receive();
  }
  return { links, waiter, receive };
}

/** Answers each message with its value, or with -1 if it was withdrawn. */
const echo =
  (thread: number, messages: number): Body<Library, Links> =>
  async (all, self) => {
    const { links, receive } = connect(self, [all[thread][1]]);
    for (let ticket = 0; ticket < messages; ticket++) {
      const value = await receive();
      links[0].send(0, self.library.parcelOf(links[0].claim(ticket) ? value : -1, TARGET));
    }
  };

const SCENARIOS: Record<string, Scenario<Library, Links>> = {
  'one call after the other, beyond the number of tickets': {
    setup: setup(1),
    threads: {
      a: echo(0, 3),
      async main([[end]], self) {
        const { links, receive } = connect(self, [end]);
        for (const value of [0.5, 'a', [true]]) {
          links[0].send(0, self.library.parcelOf(value, TARGET));
          assert.deepEqual(await receive(), value);
        }
      },
    },
  },
  'two threads reply to one pool': {
    setup: setup(2),
    threads: {
      a: echo(0, 1),
      b: echo(1, 1),
      async main([[a], [b]], self) {
        const { links, receive } = connect(self, [a, b]);
        links[0].send(0, 1);
        links[1].send(0, 2);
        assert.deepEqual([await receive(), await receive()].sort(), [1, 2]);
      },
    },
  },
  'calls that are held back arrive without a further one': {
    setup: setup(1),
    threads: {
      a: echo(0, 2),
      async main([[end]], self) {
        const { links, receive } = connect(self, [end]);
        for (const value of [1, 2]) links[0].send(0, value, true);
        assert.deepEqual([await receive(), await receive()], [1, 2]);
      },
    },
  },
  'a call is either run or withdrawn': {
    setup: setup(1),
    threads: {
      a: echo(0, 3),
      async main([[end]], self) {
        const { links, receive } = connect(self, [end]);
        links[0].send(0, 0);
        for (const ticket of [1, 2]) {
          links[0].send(0, ticket);
          if (ticket === 1) assert.equal(await receive(), 0);
        }
        const expected = [2, 1].map((ticket) => (links[0].claim(ticket) ? -1 : ticket)).reverse();
        assert.deepEqual([await receive(), await receive()], expected);
      },
    },
  },
  'a sleep that a posted value has ended leaves the next one intact': {
    setup: setup(1),
    threads: {
      a: echo(0, 1),
      async main([[end]], self) {
        const { links, waiter, receive } = connect(self, [end]);
        const sleep = waiter.sleep();
        links[0].send(0, 7);
        waiter.wake();
        await sleep;
        assert.equal(await receive(), 7);
      },
    },
  },
  'a thread is terminated while it replies': {
    setup: setup(1),
    victim: 'a',
    exits: ['a'],
    threads: {
      a: (all, self) => connect(self, [all[0][1]]).links[0].send(0, 7),
      async main([[end]], self) {
        let hasExited = false;
        const { waiter, receive } = connect(self, [end], () => hasExited);
        void self.exitOf('a').then(() => {
          hasExited = true;
          waiter.interrupt();
        });
        assert.ok([7, undefined].includes((await receive()) as number));
      },
    },
  },
};

const failureOf = async (code: Bundle, scenario: Scenario<Library, Links>) =>
  (await check(code, scenario, budgetOf(Number(process.env.INTERLEAVINGS_RUNS ?? QUICK_RUNS)))).failure;

const parts = await bundle(ENTRY, { reusesFunctions: true });
const deletions = await findDeletions(ENTRY, /^src\/library\/pool/);

// The number of runs ends these tests, however slow the machine is.
test.for(Object.entries(SCENARIOS))('%s', { timeout: 0 }, async ([, scenario]) => {
  expect(await failureOf(parts, scenario)).toBeUndefined();
});

test('a scenario fails without each wake-up', { timeout: 0 }, async () => {
  const survivors = new Set(deletions.map(({ name }) => name));
  expect(survivors.size).toBeGreaterThanOrEqual(3);
  for (const deletion of deletions)
    for (const scenario of Object.values(SCENARIOS).reverse())
      if (survivors.has(deletion.name) && (await failureOf(deletion.bundle(), scenario)))
        survivors.delete(deletion.name);
  expect([...survivors]).toEqual([]);
});
