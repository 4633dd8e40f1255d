import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commandLine, forWindows, localPackagePath, programIn } from '../../src/io/command-line.ts';
import { printed } from '../on-this-system.ts';
import { temporaryFolder } from '../temporary-folder.ts';

test.each([
  ['doctor', '', 'npm run doctor', 'npx crosscore doctor'],
  ['lab:locks', '--quick', 'npm run lab:locks -- --quick', 'npx crosscore lab locks --quick'],
  ['selfcheck:stats', 'a b', 'npm run selfcheck:stats -- a b', 'npx crosscore selfcheck:stats a b'],
])('%s %s in a checkout and with the installed package', (name, args, inCheckout, installed) => {
  expect(commandLine(name, args)).toBe(printed(inCheckout));
  expect(commandLine(name, args, 'npx crosscore')).toBe(installed);
});

test.for([
  ['npm run suite -- --labs latency,locks', 'npm run suite "--" --labs "latency,locks"'],
  ["npx crosscore topology --from 'node:2 core:4'", 'npx crosscore topology --from "node:2 core:4"'],
  [`crosscore compare "Ann's a,b -- c" '$1 isn''t'`, `crosscore compare "Ann's a,b -- c" '$1 isn''t'`],
])('%s is %s on Windows', ([line, windows]) => {
  expect(forWindows(line)).toBe(windows);
});

test('npx is named only in a project that has installed the package', () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'project/node_modules/.bin'), { recursive: true });
  writeFileSync(join(folder, 'project/node_modules/.bin/crosscore'), '');
  expect(programIn(join(folder, 'project/src'))).toBe('npx crosscore');
  expect(programIn(folder)).toBe('crosscore');
  expect(localPackagePath(join(folder, 'project/src'))).toBe('../node_modules/crosscore/');
});
