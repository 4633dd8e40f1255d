/** The direction of imports: labs → bench → crew → registry → subjects → atomics; the command line on top, contract.ts below all. */
import { expect, test } from 'vitest';
import { type Import, importsOf, type SourceFile, sourceFiles } from './source-files.ts';

/** What a layer may import from the project besides itself and contract.ts; `type` before it: types only. */
interface Layer {
  readonly imports: readonly string[];
  /** May it import Node's modules and packages? */
  readonly outside: boolean;
}

/** By the longest prefix of a file's path. */
const LAYERS: Readonly<Record<string, Layer>> = {
  'src/contract.ts': { imports: ['type src/contracts/'], outside: false },
  'src/contracts/': { imports: [], outside: false },
  'src/kinds.ts': { imports: [], outside: false },
  'src/arena.ts': { imports: ['src/blocks.ts', 'src/whole-number.ts', 'src/memories.ts'], outside: false },
  'src/blocks.ts': { imports: ['src/memories.ts'], outside: false },
  'src/memories.ts': { imports: ['src/unique-id.ts', 'src/weak-values.ts'], outside: true },
  'src/unique-id.ts': { imports: [], outside: true },
  'src/compiled.ts': { imports: [], outside: false },
  'src/quoted.ts': { imports: [], outside: false },
  'src/whole-number.ts': { imports: ['src/quoted.ts'], outside: false },
  'src/atomics/': { imports: [], outside: false },
  'src/atomics/counters/': { imports: ['src/atomics/', 'src/locks/'], outside: false },
  'src/locks/': { imports: ['src/atomics/'], outside: false },
  'src/ringbuf/': { imports: ['src/atomics/', 'src/locks/'], outside: false },
  'src/atomics/synchronizers/': { imports: ['src/atomics/'], outside: false },
  'src/registers/': { imports: ['src/atomics/', 'src/locks/'], outside: false },
  'src/structures/': { imports: ['src/atomics/', 'src/locks/'], outside: false },
  'src/delegation/': { imports: ['src/atomics/', 'src/locks/'], outside: false },
  'src/dispatch/': { imports: ['src/atomics/'], outside: false },
  'src/handles/': {
    imports: [
      'src/arena.ts',
      'src/atomics/',
      'src/blocks.ts',
      'src/compiled.ts',
      'src/locks/',
      'src/memories.ts',
      'src/quoted.ts',
      'src/ringbuf/',
      'src/structures/',
      'src/unique-id.ts',
      'src/weak-values.ts',
      'src/whole-number.ts',
      '#subject',
    ],
    outside: true,
  },
  'src/weak-values.ts': { imports: [], outside: true },
  'src/user-file.ts': { imports: [], outside: true },
  'src/set-up.ts': { imports: ['src/kinds.ts'], outside: false },
  'src/legend.ts': { imports: [], outside: false },
  'src/registry.ts': { imports: ['src/kinds.ts', 'src/legend.ts'], outside: true },
  'src/kernel/': { imports: ['src/atomics/', 'src/kinds.ts', 'src/registry.ts'], outside: true },
  'src/machine/': { imports: ['src/user-file.ts'], outside: true },
  'src/stats/': { imports: [], outside: false },
  'src/net/': { imports: ['src/stats/', 'src/report/'], outside: false },
  'src/net/workers/': {
    imports: [
      'src/arena.ts',
      'src/atomics/',
      'src/crew/sources.ts',
      'src/crew/use-sources.mjs',
      'src/machine/',
      'src/net/',
      'src/ringbuf/',
      'src/stats/',
    ],
    outside: true,
  },
  'src/net/judges/': { imports: ['src/net/', 'src/stats/'], outside: true },
  // distance.ts is a question to a machine's description, not to this machine.
  'src/report/': {
    imports: ['src/stats/', 'src/machine/distance.ts', 'src/user-file.ts', 'type src/machine/types.ts'],
    outside: true,
  },
  'src/crew/': {
    imports: ['src/arena.ts', 'src/atomics/', 'src/kernel/', 'src/machine/', 'type src/registry.ts'],
    outside: true,
  },
  'src/lab/': {
    imports: [
      'src/crew/',
      'src/kinds.ts',
      'src/machine/',
      'src/registry.ts',
      'src/report/',
      'src/stats/',
      'src/user-file.ts',
    ],
    outside: true,
  },
  'src/check/': {
    imports: [
      'src/delegation/_object.ts',
      'src/kernel/',
      'src/kinds.ts',
      'src/legend.ts',
      'src/registry.ts',
      'src/report/',
      'src/set-up.ts',
      'src/stats/',
      'type src/contract.ts',
    ],
    outside: true,
  },
  'src/check/programs/': {
    imports: [
      'src/atomics/layout.ts',
      'src/check/',
      'src/delegation/_object.ts',
      'src/set-up.ts',
      'src/structures/_mix.ts',
    ],
    outside: true,
  },
  'src/check/stress/': {
    imports: [
      'src/arena.ts',
      'src/atomics/',
      'src/check/',
      'src/delegation/_object.ts',
      'src/kernel/',
      'src/machine/',
      'src/registry.ts',
      'src/report/counted.ts',
      'src/set-up.ts',
      'src/stats/',
    ],
    outside: true,
  },
  'src/check/stress/drivers/': {
    imports: ['src/atomics/', 'src/check/stress/', 'src/delegation/_object.ts', '#subject'],
    outside: false,
  },
  'src/check/programs/drivers/': {
    imports: ['src/atomics/', 'src/delegation/_object.ts', '#subject'],
    outside: false,
  },
  'src/simulate/': {
    imports: [
      'src/atomics/wait.ts',
      'src/atomics/work.ts',
      'src/check/explore/',
      'src/crew/',
      'src/machine/',
      'src/registry.ts',
      'src/report/',
      'src/stats/',
      'src/user-file.ts',
    ],
    outside: true,
  },
  'src/simulate/check/': {
    imports: [
      'src/atomics/',
      'src/compare/phases.ts',
      'src/crew/',
      'src/lab/measured.ts',
      'src/registry.ts',
      'src/report/',
      'src/set-up.ts',
      'src/simulate/',
      'src/stats/',
      '#subject',
    ],
    outside: true,
  },
  'src/compare/': { imports: ['src/report/', 'src/stats/', 'src/user-file.ts'], outside: true },
  'src/play/': { imports: ['src/atomics/layout.ts', 'src/check/', 'src/stats/'], outside: false },
  'src/play/page/': { imports: ['src/check/', 'src/play/', 'src/report/counted.ts'], outside: false },
  'src/play/write/': {
    imports: ['src/check/', 'src/kernel/', 'src/play/', 'src/registry.ts', 'src/report/'],
    outside: true,
  },
  'src/course/': {
    imports: [
      'src/check/',
      'src/crew/',
      'src/kernel/',
      'src/kinds.ts',
      'src/lab/measured.ts',
      'src/legend.ts',
      'src/machine/',
      'src/net/',
      'src/play/',
      'src/registry.ts',
      'src/report/',
      'src/stats/',
      'src/user-file.ts',
    ],
    outside: true,
  },
  'src/predict/': {
    imports: ['src/lab/', 'src/registry.ts', 'src/report/', 'src/user-file.ts'],
    outside: true,
  },
  'src/student-pack/': { imports: ['src/report/write.ts'], outside: true },
  'src/home/': { imports: ['src/compare/', 'src/report/'], outside: true },
  'src/cli/': { imports: ['src/'], outside: true },
  'bench/probes/': { imports: ['src/atomics/'], outside: false },
  'bench/shapes/': { imports: ['src/atomics/'], outside: false },
  'bench/litmus/': { imports: ['src/atomics/', 'src/crew/protocol.ts', '#subject'], outside: false },
  'bench/signal/': { imports: ['src/atomics/', 'src/crew/protocol.ts', '#subject'], outside: false },
  'bench/operation/': { imports: ['src/atomics/', 'src/crew/protocol.ts', '#subject'], outside: false },
  'bench/walk/': {
    imports: ['src/atomics/', 'src/crew/gather.ts', 'src/crew/protocol.ts', '#subject'],
    outside: false,
  },
  'bench/controls/': { imports: ['src/atomics/'], outside: false },
  'bench/peers/': { imports: ['src/atomics/'], outside: true },
  'bench/call/': { imports: ['src/atomics/', 'src/crew/protocol.ts', '#subject'], outside: false },
  'bench/ring/': { imports: ['src/atomics/', 'src/crew/protocol.ts', '#subject'], outside: false },
  'bench/record-ring/': { imports: ['src/atomics/', 'src/crew/protocol.ts', '#subject'], outside: false },
  'bench/lock/': {
    imports: ['src/atomics/', 'src/crew/gather.ts', 'src/crew/protocol.ts', '#subject'],
    outside: false,
  },
  'bench/counter/': {
    imports: ['src/atomics/', 'src/crew/gather.ts', 'src/crew/protocol.ts', '#subject'],
    outside: false,
  },
  'bench/barrier/': {
    imports: ['src/atomics/', 'src/crew/gather.ts', 'src/crew/protocol.ts', '#subject'],
    outside: false,
  },
  'bench/eventcount/': {
    imports: ['src/atomics/', 'src/crew/gather.ts', 'src/crew/protocol.ts', '#subject'],
    outside: false,
  },
  'bench/rwlock/': {
    imports: ['src/atomics/', 'src/crew/gather.ts', 'src/crew/protocol.ts', '#subject'],
    outside: false,
  },
  'bench/register/': {
    imports: ['src/atomics/', 'src/crew/gather.ts', 'src/crew/protocol.ts', '#subject'],
    outside: false,
  },
  'bench/stack/': {
    imports: ['src/atomics/', 'src/crew/gather.ts', 'src/crew/protocol.ts', '#subject'],
    outside: false,
  },
  'bench/deque/': {
    imports: ['src/atomics/', 'src/crew/gather.ts', 'src/crew/protocol.ts', '#subject'],
    outside: false,
  },
  'bench/map/': {
    imports: ['src/atomics/', 'src/crew/gather.ts', 'src/crew/protocol.ts', '#subject'],
    outside: false,
  },
  'bench/delegation/': {
    imports: ['src/atomics/', 'src/delegation/_object.ts', 'src/crew/gather.ts', 'src/crew/protocol.ts', '#subject'],
    outside: false,
  },
  'bench/dispatch/': {
    imports: ['src/atomics/', 'src/crew/protocol.ts', '#subject'],
    outside: false,
  },
  'bench/micro': { imports: ['src/', '#subject'], outside: true },
  'bench/handles': { imports: ['bench/interleave.ts', 'bench/micro/', 'src/'], outside: true },
  'bench/interleave.ts': { imports: ['src/'], outside: false },
  'bench/libraries': { imports: ['bench/interleave.ts', 'src/'], outside: true },
  'bench/links': { imports: ['bench/interleave.ts', 'src/'], outside: true },
  'bench/native': { imports: ['src/'], outside: true },
  'exercises/': { imports: ['labs/', 'src/'], outside: true },
  'labs/notes/': { imports: ['labs/', 'src/net/'], outside: false },
  'labs/': { imports: ['src/lab/', 'src/report/', 'src/stats/', 'type src/machine/types.ts'], outside: false },
};

const SUBJECTS = [
  'src/ringbuf/',
  'src/locks/',
  'src/atomics/counters/',
  'src/atomics/barriers/',
  'src/atomics/eventcounts/',
  'src/atomics/synchronizers/',
  'src/registers/',
  'src/structures/',
  'src/delegation/',
  'src/dispatch/',
  'bench/controls/',
  'bench/peers/',
  'bench/probes/',
  'bench/shapes/',
];
/** Made of subjects, as some subjects are. */
const USERS = [...SUBJECTS, 'src/handles/', 'src/net/workers/link.ts', 'bench/handles/', 'bench/micro/handles.ts'];
const files = sourceFiles('src', 'bench', 'labs');

test('every file belongs to a layer', () => {
  expect(files.filter(({ path }) => !layerOf(path)).map(({ path }) => path)).toEqual([]);
});

test('imports go down: each layer imports only what stands below it', () => {
  expect(files.flatMap(forbidden)).toEqual([]);
});

test('contract.ts imports the specs of the kinds only', () => {
  const contract = files.filter(({ path }) => path === 'src/contract.ts');
  const targets = contract.flatMap(importsOf);
  expect(targets.length).toBeGreaterThan(5);
  expect(targets.filter(({ target, typeOnly }) => !(typeOnly && target.startsWith('src/contracts/')))).toEqual([]);
});

test('only what is made of subjects imports them', () => {
  const named = files
    .filter(({ path }) => !USERS.some((user) => path.startsWith(user)))
    .flatMap((file) =>
      importsOf(file)
        .filter(({ target }) => isSubject(target))
        .map(({ target }) => `${file.path} → ${target}`),
    );
  expect(named).toEqual([]);
});

test('an import against the direction would be found', () => {
  const file = (path: string, text: string) => forbidden({ path, text });
  expect(file('src/locks/x.ts', "import { readFile } from 'node:fs';")).toEqual(['src/locks/x.ts → node:fs']);
  expect(file('src/stats/x.ts', "import {\n  median,\n} from '../lab/run.ts';")).toEqual([
    'src/stats/x.ts → src/lab/run.ts',
  ]);
  expect(file('src/report/x.ts', "import { a } from '../machine/types.ts';")).toHaveLength(1);
  expect(file('src/report/x.ts', "import type { A } from '../machine/types.ts';")).toEqual([]);
  expect(file('bench/ring/x.ts', "export * from '../../src/crew/cell.ts';")).toHaveLength(1);
  expect(file('src/atomics/x.ts', "const zod = await import('zod');")).toEqual(['src/atomics/x.ts → zod']);
});

function layerOf(path: string): [prefix: string, Layer] | undefined {
  const place = path.replace(/^labs\/[^/]+\/exercises\//, 'exercises/'); // wherever they are, they are one layer
  return Object.entries(LAYERS)
    .filter(([prefix]) => place.startsWith(prefix))
    .sort(([a], [b]) => b.length - a.length)[0];
}

function forbidden(file: SourceFile): string[] {
  const layer = layerOf(file.path);
  if (!layer) return [];
  return importsOf(file)
    .filter((one) => !isAllowed(layer, one))
    .map(({ target }) => `${file.path} → ${target}`);
}

function isAllowed([prefix, layer]: [string, Layer], { target, typeOnly }: Import): boolean {
  if (target === 'src/contract.ts') return typeOnly;
  const isInside = /^(?:src|bench|labs)\/|^#/.test(target);
  if (!isInside) return layer.outside || typeOnly;
  return [prefix, ...layer.imports].some((allowed) =>
    allowed.startsWith('type ') ? typeOnly && target.startsWith(allowed.slice(5)) : target.startsWith(allowed),
  );
}

/** A file of a subject's folder that is not a shared piece. */
function isSubject(path: string): boolean {
  return SUBJECTS.some((folder) => path.startsWith(folder)) && !/\/_[^/]*$/.test(path);
}
