import { expect, test } from 'vitest';
import { EXIT } from '../../src/cli/terminal/failure.ts';
import { askForHelp, callOf, npmScripts } from './commands.ts';
import { DOCUMENTED, readTable } from './releases.ts';

const scripts = npmScripts();

test('every documented npm run name exists and accepts all its flags', () => {
  const before = readTable<string[]>(DOCUMENTED, 'scripts.json');
  expect(before.filter(([name]) => !(name.split(' ')[0] in scripts)).map(([name]) => name)).toEqual([]);

  const withFlags = before.filter(([, flags]) => flags.length > 0);
  expect(withFlags.length).toBeGreaterThan(0);
  const calls = [...withFlags, ['lab', ['--absent']] as const].map(([name, flags]) => ({ name, flags }));
  const answers = askForHelp(calls.map(({ name, flags }) => [...callOf(name), ...flags]));
  const refusals = calls.flatMap(({ name }, i) =>
    answers[i].exitCode === EXIT.done ? [] : [`npm run ${name}: ${answers[i].stderr}`],
  );
  expect(refusals).toEqual([expect.stringContaining("found '--absent'")]); // the one that does not exist
});

test('exit codes keep their meaning', () => {
  expect(EXIT).toMatchObject(Object.fromEntries(readTable<number>(DOCUMENTED, 'exit-codes.json')));
});
