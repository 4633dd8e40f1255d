import { expect, test } from 'vitest';
import { bindMemory } from '../../src/machine/memory/bind-memory.ts';
import { type MemoryCalls, MPOL_BIND, MPOL_PREFERRED } from '../../src/machine/memory/memory-calls.ts';

const meminfo = (freeKB: number, cacheKB: number) =>
  `Node 1 MemTotal: 9999999 kB\nNode 1 MemFree: ${freeKB} kB\nNode 1 Active(anon): 9999 kB\nNode 1 Inactive(file): ${cacheKB} kB\n`;

test.for([
  ['with free memory is the only one', meminfo(4096, 0), MPOL_BIND, []],
  ['full of page cache is the only one', meminfo(0, 4096), MPOL_BIND, []],
  ['of unknown size is the only one', undefined, MPOL_BIND, []],
  [
    'that is full is only preferred, or the kernel would kill the process',
    meminfo(512, 512),
    MPOL_PREFERRED,
    ['Node 1 has only 1 MiB available.', 'The kernel accepted node 1 as the preferred one.'],
  ],
] as const)('a node %s', ([, text, policy, notes]) => {
  const asked: unknown[] = [];
  const bind: MemoryCalls['bind'] = (_address, bytes, mode, nodes) => (asked.push([bytes, mode, nodes[0]]) ? 0 : 1);
  const calls = { pageBytes: 4096, address: () => 0n, bind } as unknown as MemoryCalls;
  expect(bindMemory(new Uint8Array(2 ** 20), 1, calls, () => text)).toEqual({ isBound: true, notes });
  expect(asked).toEqual([[2 ** 20, policy, 0b10n]]);
});
