/** The package's public declarations with their docstrings, as an editor shows them. */
import { execFile } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { PROJECT } from '../../src/kernel/registry.ts';

export interface Documented {
  /** One line of TypeScript, without `export declare` and the final `;` or `{`. */
  readonly signature: string;
  /** Of the docstring, each as one line. */
  readonly paragraphs: readonly string[];
  /** Such as `throws Closed if the ring is closed.` */
  readonly tags: readonly string[];
}

export interface Declaration extends Documented {
  /** The public members of a class or an interface that have a docstring. */
  readonly members: readonly Documented[];
}

/** The exported functions, classes and interfaces of src/library, by name. */
export async function readDeclarations(): Promise<Map<string, Declaration>> {
  const out = await mkdtemp(join(tmpdir(), 'crosscore-'));
  try {
    const tsc = join(PROJECT, 'node_modules/typescript/bin/tsc');
    const flags = '--ignoreConfig --noCheck --declaration --emitDeclarationOnly --target esnext --rootDir src';
    const args = [tsc, 'src/library/index.ts', ...flags.split(' '), '--outDir', out];
    await promisify(execFile)(process.execPath, args, { cwd: PROJECT });
    const folder = join(out, 'library');
    const files = (await readdir(folder, { recursive: true })).filter((name) => name.endsWith('.d.ts'));
    const texts = await Promise.all(files.map((name) => readFile(join(folder, name), 'utf8')));
    return new Map(texts.flatMap(parseDeclarations));
  } finally {
    await rm(out, { recursive: true, force: true });
  }
}

const DOCSTRING = String.raw`/\*\*(?<doc>(?:(?!\*/)[^])*)\*/\n`;
const TOP_LEVEL = new RegExp(
  String.raw`^(?:${DOCSTRING})?export (?:declare )?(?<head>(?:function|(?:abstract )?class|interface) (?<name>\w+).*?)(?:;$| \{$(?<body>[^]*?)^\})`,
  'gm',
);
const MEMBER = new RegExp(`^ {4}${DOCSTRING} {4}(?!protected |static )(?<head>.*);$`, 'gm');

/** @param text - a file that tsc has emitted, in which each declaration and each member takes one line. */
function parseDeclarations(text: string): [string, Declaration][] {
  return Array.from(text.replaceAll('\r\n', '\n').matchAll(TOP_LEVEL), ({ groups = {} }) => {
    const members = Array.from((groups.body ?? '').matchAll(MEMBER), (member) => documented(member.groups));
    return [groups.name, { ...documented(groups), members }];
  });
}

function documented({ head, doc = '' }: Record<string, string> = {}): Documented {
  const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim();
  const [description, ...tags] = doc.replace(/^ *\* ?/gm, '').split(/^@/m);
  return { signature: head, paragraphs: description.trim().split('\n\n').map(oneLine), tags: tags.map(oneLine) };
}
