import { expect, test } from 'vitest';
import { commandLine } from '../../src/io/command-line.ts';

test.each([
  ['doctor', '', 'npm run doctor', 'npx crosscore doctor'],
  ['lab:locks', '--quick', 'npm run lab:locks -- --quick', 'npx crosscore lab locks --quick'],
  ['selfcheck:stats', 'a b', 'npm run selfcheck:stats -- a b', 'npx crosscore selfcheck:stats a b'],
])('%s %s in a checkout and with the installed package', (name, args, inCheckout, installed) => {
  expect(commandLine(name, args)).toBe(inCheckout);
  expect(commandLine(name, args, true)).toBe(installed);
});
