/** Hashes of the code that runs: they change when it does, and not with comments, formatting or descriptions. */
import { createHash } from 'node:crypto';
import { type Node, parse } from 'acorn';
import type { ScenarioSpec, SubjectSpec } from '../../contract.ts';
import { threadSources } from '../../kernel/loader/sources.ts';

/** What descriptors hold for readers, the planner and the simulator, at any depth of the default export. */
const DESCRIPTIONS = [
  'isWork',
  ...(['title', 'family', 'useWhen', 'restrictions', 'sources'] satisfies (keyof SubjectSpec)[]),
  ...(['question', 'operations', 'sliceable', 'steadyState', 'rareChecks'] satisfies (keyof ScenarioSpec)[]),
  'what',
];

/** Positions and spelling, and where an import is from: what it brings is hashed itself. */
const LEFT_OUT = ['start', 'end', 'raw', 'source'];

const known = new Map<string, string>();

/** Of a file and all that it imports, but for packages and `#subject`. */
export function codeHash(path: string): string {
  const modules = [...threadSources([path]).values()].map((code) => {
    const hash = known.get(code) ?? sha256(programText(code));
    known.set(code, hash);
    return hash;
  });
  return `sha256:${sha256(modules.sort().join())}`; // sorted: moving a file changes nothing that runs
}

/** The code itself if it has syntax that Node knows and the parser does not: a run must not fail at its end. */
function programText(code: string): string {
  try {
    const { body } = parse(code, { ecmaVersion: 'latest', sourceType: 'module' });
    return body.map((statement) => textOf(statement, statement.type === 'ExportDefaultDeclaration')).join('\n');
  } catch {
    return code;
  }
}

function textOf(statement: Node, isDescriptor: boolean): string {
  return JSON.stringify(statement, (key, value) => {
    if (LEFT_OUT.includes(key)) return undefined;
    if (typeof value === 'bigint') return `${value}n`;
    return isDescriptor && Array.isArray(value) ? value.filter((item) => !isDescription(item)) : value;
  });
}

function isDescription(node: { type?: string; key?: { name?: string } } | null): boolean {
  return node?.type === 'Property' && DESCRIPTIONS.includes(node.key?.name ?? '');
}

function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
