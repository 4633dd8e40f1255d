import { expect, test } from 'vitest';
import { findAdapter, findAsyncMethods } from '../../src/user-modules/inspect.ts';
import { LOCK, moduleFile, planted, SEMAPHORE } from '../check/js/modules.ts';

test.each([
  [
    'export default class Lock {}',
    [/Expected kind/, /needs a function create/, /needs a function open/, /own-code.md/],
  ],
  [
    "export default { kind: 'queue', producers: 2, create: () => [], open: () => ({ enqueue() {} }) };",
    [
      /producers to be 1 or 'many'/,
      /push\(\) or tryPush\(\).*enqueue\(\)/,
      /pop\(\) or tryPop\(\)/,
      /no SharedArrayBuffer/,
    ],
  ],
  [planted(LOCK, 'create: ()', 'create: async ()'), [/create\(\) returns a promise/]],
  ["import 'no-such-package';", [/Cannot find package 'no-such-package'/]],
  ['export default {', [/mine.js:1: /]],
])('one error has all complaints about module %#', async (source, complaints) => {
  const error = await findAdapter(moduleFile(source)).catch((thrown) => thrown);
  for (const complaint of complaints) expect(error.message).toMatch(complaint);
});

test('it loads CommonJS, named exports, and TypeScript that Node.js rejects', async () => {
  const common = moduleFile(planted(LOCK, 'export default', 'module.exports ='), 'mine.cjs');
  const typed = moduleFile(
    "import { Lock } from './lock'; export const kind = 'lock', create = () => new SharedArrayBuffer(4), open = (b) => new Lock(b);",
    'mine.ts',
    {
      'lock.ts':
        'enum State { Free } export class Lock { constructor(private b: unknown) {} lock() {} unlock() { return State.Free; } }',
      'package.json': '{ "type": "commonjs" }',
    },
  );
  for (const file of [common, typed])
    expect(await findAdapter(file)).toMatchObject({
      name: 'mine',
      shape: { kind: 'lock', methods: ['lock', 'unlock'] },
    });
});

test('async methods are found by calling them', async () => {
  expect(await findAsyncMethods(await findAdapter(moduleFile(SEMAPHORE)))).toEqual(['acquire']);
});
