/** How a program uses a subject: the code to paste, which runs in JavaScript. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { AnySubject } from '../../contract.ts';
import { commandLine } from '../../io/command-line.ts';
import { counted } from '../../io/counted.ts';
import { PROJECT } from '../../io/paths.mjs';
import { KINDS } from '../../kernel/kinds.ts';
import { DEFAULT_ALGORITHMS } from '../../library/defaults.ts';
import type { Cell } from '../../results/format/schema.ts';
import { isAdapter, isObject } from '../subject-predicates.ts';

type Case = Pick<Cell, 'params' | 'threads'>;

/** Sizes of a structure where the benchmark case has none. */
const EXAMPLE_SIZES: Readonly<Record<string, number>> = { capacitySlots: 1024, consumers: 1, valueWords: 8 };

/** Whether it is one of the package's objects, or an algorithm that they run unless told otherwise. */
export function isDefault(subject: AnySubject): boolean {
  return isObject(subject) || Object.values<string>(DEFAULT_ALGORITHMS).includes(subject.name);
}

/** Imports, then one statement. `null`: the package does not export it, as with a third-party baseline or a user's own file. */
export function usageOf(subject: AnySubject, measured: Case): string | null {
  if (isAdapter(subject)) return null;
  return subject.peer?.code?.(measured.params) ?? moduleUsage(subject, measured);
}

/** Creates one of the library's objects. @param args - as source text. */
export function objectUsage(name: string, variable: string, args: string = ''): string {
  return `import { ${name} } from 'crosscore';\nconst ${variable} = ${name}(${args});`;
}

/** A line such as `mutex()` says nothing about a program's own shared state, so the labs of locks and counters end with this. */
export function ownStatePointer(): string {
  return `To measure your own shared state, adapt docs/examples/rate-limiter.js and run ${commandLine('lab', './rate-limiter.js')}.`;
}

function moduleUsage({ kind, name, ...subject }: AnySubject, { params, threads }: Case): string | null {
  const { folders, functions, sizes } = KINDS[kind];
  const folder = folders.find((one) => one.startsWith('src/') && existsSync(join(PROJECT, one, `${name}.ts`)));
  if (folder === undefined) return null;
  const variable = name.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
  const calls = Object.keys(functions).filter((call) => call !== 'init' && call in subject);
  const values = sizes.map((size) => (size === 'threads' ? threads : (params[size] ?? EXAMPLE_SIZES[size])));
  const create = kind === 'ring' || kind === 'record-ring' ? 'createRing' : 'createShared';
  const lines = [
    `import { ${create} } from 'crosscore/arena';`,
    `import ${variable}, { ${calls.join(', ')} } from '${folder.replace('src', 'crosscore')}/${name}';`,
    `const words = ${create}(${[variable, ...values].join(', ')}); // for ${counted(threads, 'thread')}`,
  ];
  return lines.join('\n');
}
