import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { copyProject, npmRun } from '../release/checkout.ts';
import { pathOf, readRecorded } from '../release/releases.ts';
import { temporaryFolder } from '../temporary-folder.ts';

test('a lab that cannot be loaded stops only itself', () => {
  const checkout = temporaryFolder();
  copyProject(checkout);
  const broken = {
    counters: "import '../../src/lab/absent.ts';",
    unparsable: 'export default {',
    throwing: 'throw null;',
    unfinished: "export default { name: 'unfinished' };",
  };
  for (const [name, text] of Object.entries(broken)) {
    mkdirSync(join(checkout, 'labs', name), { recursive: true });
    writeFileSync(join(checkout, 'labs', name, 'lab.ts'), text);
  }
  const list = npmRun(checkout, 'lab');
  expect(['ringbuf', ...Object.keys(broken)].filter((name) => list.includes(`lab:${name}`))).toEqual(['ringbuf']);
  expect(npmRun(checkout, 'lab:locks --list')).toContain('insideNs');
  expect(() => npmRun(checkout, 'lab:counters')).toThrow(/found 2:\s+.*lab\.ts cannot be loaded: .*absent\.ts/);

  writeFileSync(join(checkout, 'run.json'), readRecorded(pathOf('0.5.0', 'results/simulated.json.gz')));
  expect(npmRun(checkout, 'report run.json')).toContain('run.html');
  npmRun(checkout, [
    'compare',
    ...['baseline', 'candidate'].map((side) => pathOf('0.5.0', `series/${side}`)),
    '--json',
  ]);
});

test('a lab with a field that nothing reads any more is told what to declare instead', () => {
  const checkout = temporaryFolder();
  copyProject(checkout);
  mkdirSync(join(checkout, 'labs/mine'));
  for (const [declared, message] of [
    ["sections: [{ id: 'a' }, { id: 'b', advice: [{}] }]", /section 'b' declares `advice`.*`overview.choice`/],
    ["sections: [{ id: 'a', answers: [{}] }]", /section 'a' declares `answers`.*`overview.findings`.*`takeaways`/],
    ["sections: [{ id: 'a', claims: [{}] }]", /section 'a' declares `claims`.*`overview.findings`/],
    ["sections: [{ id: 'a', takeaways: [{ code() {} }] }]", /section 'a' declares `code`.*`overview.choice`/],
    ['sections: [], overview: { decide() {} }', /overview declares `decide`.*`overview.findings`.*`overview.choice`/],
  ] as const) {
    const lab = `export default { name: 'mine', question: 'Which?', threads: () => [2], ${declared} };`;
    writeFileSync(join(checkout, 'labs/mine/lab.ts'), lab);
    expect(() => npmRun(checkout, 'lab mine --list')).toThrow(message);
  }
});

test('a lab that imports a name which src/lab.ts no longer exports is sent to the changelog', () => {
  const checkout = temporaryFolder();
  copyProject(checkout);
  mkdirSync(join(checkout, 'labs/mine'));
  const lab = "import { fewerCpusThan } from '../../src/lab.ts';\nexport default { lacks: fewerCpusThan(2) };";
  writeFileSync(join(checkout, 'labs/mine/lab.ts'), lab);
  expect(() => npmRun(checkout, 'lab mine --list')).toThrow(
    /'fewerCpusThan'.*what src\/lab\.ts exports.*CHANGELOG\.md/s,
  );
});
