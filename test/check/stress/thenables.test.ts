/** `stress` awaits whatever `await` would, from each method of an adapter. */
import { expect, test } from 'vitest';
import { BURSTS, type Player } from '../../../src/check/stress/adapter/bursts.ts';
import { createControl } from '../../../src/check/stress/adapter/control.ts';
import { createRandom } from '../../../src/stats/random.ts';

const items: number[] = [];

test.for([
  { kind: 'lock', roles: [undefined], methods: { lock() {}, unlock() {} } },
  { kind: 'barrier', roles: [undefined], methods: { wait() {} } },
  { kind: 'counter', roles: [undefined], methods: { add() {}, read: () => 1 } },
  {
    kind: 'queue',
    roles: ['producer', 'consumer'],
    methods: { push: (item: number) => items.push(item) > 0, pop: () => items.shift() },
  },
] as const)('$kind', async ({ kind, roles, methods }) => {
  const awaited: string[] = [];
  const lazy = Object.entries(methods).map(([name, method]) => [
    name,
    (argument: number) => ({
      // biome-ignore lint/suspicious/noThenProperty: the test needs a thenable that is no promise
      then(resolve: (result: unknown) => void) {
        awaited.push(name);
        resolve(method(argument));
      },
    }),
  ]);
  const shape = { kind, methods: Object.keys(methods) };
  const shared = {
    object: Object.fromEntries(lazy),
    shape,
    producers: 1,
    control: createControl(roles.length),
    random: createRandom(1),
  };
  for (const [thread, role] of roles.entries())
    await BURSTS[kind]({ ...shared, options: { thread, threads: roles.length, role } } as unknown as Player, 1, 1);
  expect(awaited).toEqual(shape.methods);
});
