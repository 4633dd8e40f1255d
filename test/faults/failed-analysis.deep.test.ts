/** The real command, with a bug planted in each stage after the measuring: the result file is there and has all trials. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT } from '../../src/kernel/registry.ts';
import { commandOf } from '../cli/lab-process.ts';
import { storedRun } from '../results/stored.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const THROW = 'throw new Error("planted");';
const LAB = ['counters', '--quick', '--machine', 'laptop', '--subjects', 'fetch-add', '--threads', '1'];

/** A module that puts `code` at the start of every exported function of that name. */
function planting(name: string, code: string): string {
  const hook = `import { registerHooks } from 'node:module';
    registerHooks({ load(url, context, next) {
      const loaded = next(url, context);
      if (!url.endsWith('.ts') || !loaded.source) return loaded;
      return { ...loaded, source: String(loaded.source).replace(/function ${name}\\([^]*?\\{$/m, (start) => start + ${JSON.stringify(code)}) };
    } });`;
  return `data:text/javascript,${encodeURIComponent(hook)}`;
}

test.for([
  ['the statistics throw', 'summarize', THROW, 2, []],
  ['the statistics of a series throw', 'summarize', THROW, 2, ['--runs', '2']],
  ['the conclusions throw', 'conclude', THROW, 2, []],
  ['the page throws', 'renderReport', THROW, 2, []],
  ['the process dies in the analysis', 'conclude', 'process.exit(99);', 99, []],
] as const)('%s', ([, name, code, exitCode, flags]) => {
  const out = temporaryFolder({});
  const [program, ...first] = commandOf('lab');
  const args = ['--import', planting(name, code), ...first, ...LAB, ...flags];
  const { status, stdout, stderr } = spawnSync(program, [...args, '--out', out], { cwd: PROJECT, encoding: 'utf8' });
  expect(status, stderr).toBe(exitCode);
  const files = readdirSync(join(out, 'counters')).filter((file) => file.endsWith('.json'));
  expect(files).toHaveLength(flags.length > 0 ? 2 : 1);
  for (const file of files) {
    const { complete, cells } = storedRun(readFileSync(join(out, 'counters', file)));
    // A simulated case stops after three trials that agree.
    expect({ complete, trials: cells[0].trials.length }).toEqual({ complete: true, trials: 3 });
    if (code === THROW) expect(stdout).toContain(file.replace('.json', ''));
  }
  if (code === THROW) expect(stdout + stderr).toContain('planted');
});
