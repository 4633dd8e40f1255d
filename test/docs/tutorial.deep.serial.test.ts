/** Follows docs/tutorial.md as a reader would: saves its file, applies its diff and runs its commands, in the page's order. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { PROJECT } from '../../src/kernel/registry.ts';

const PAGE = readFileSync(join(PROJECT, 'docs/tutorial.md'), 'utf8');
const { scripts } = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8'));
const folder = mkdtempSync(join(tmpdir(), 'crosscore-'));
const file = join(folder, 'mine.ts');
cpSync(join(PROJECT, 'docs/examples'), join(folder, 'docs/examples'), { recursive: true });
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Flags that keep reports out of the checkout, and that shorten the labs. */
function addedFlags(line: string): string[] {
  if (/^npm run (stress|lab) /.test(line)) return ['--out', folder];
  if (!line.startsWith('npm run lab')) return [];
  return ['--out', folder, '--backend', 'wasm', ...(line.includes('--subjects') ? [] : ['--subjects', 'spsc-cached'])];
}

/** @returns what the command printed. */
function run(line: string): string {
  const [, script, args, code = '0'] = /^npm run (\S+) -- (.*?)(?: +# exits with code (\d+))?$/.exec(line)!;
  const [, launcher, ...command] = scripts[script].split(' ');
  const words = Array.from(args.matchAll(/'(.*?)'|\S+/g), ([word, quoted]) => quoted ?? word);
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(PROJECT, launcher), ...command, ...words, ...addedFlags(line)],
    { env: { ...process.env, INIT_CWD: folder }, encoding: 'utf8' },
  );
  expect(status, `${line}\n${stdout}${stderr}`).toBe(Number(code));
  return stdout;
}

function applyDiff(diff: string): void {
  const [before, after] = [/^\+.*\n/gm, /^-.*\n/gm].map((other) => diff.replace(other, '').replace(/^./gm, ''));
  const source = readFileSync(file, 'utf8');
  expect(source).toContain(before);
  writeFileSync(file, source.replace(before, after));
}

test('the tutorial finds its bug with the trace that it shows, and then measures the corrected ring', () => {
  const printed: string[] = [];
  const languages = new Set<string>();
  for (const [, language, text] of PAGE.matchAll(/^```(\w+)\n([\s\S]*?)^```$/gm)) {
    languages.add(language);
    if (language === 'ts') writeFileSync(file, text);
    else if (language === 'diff') applyDiff(text);
    else if (language === 'sh') printed.push(run(text.trim()));
    else expect(printed.at(-1)).toContain(text);
  }
  expect([...languages]).toEqual(['sh', 'ts', 'text', 'diff']);
  expect(printed.at(-2)).toMatch(/^ +mine +yours .*\/s/m);
  expect(printed.at(-1)).toMatch(/^ +padded .*\/s/m);
}, 600_000);
