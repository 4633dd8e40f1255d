import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readResult } from '../../src/results/format/read-result.ts';
import { copyProject, npmRun, PROJECT } from '../release/checkout.ts';
import { temporaryFolder } from '../temporary-folder.ts';

test('the lab of CONTRIBUTING.md runs, states its finding, and needs no takeaway of its own', () => {
  const [, source] = /^```ts\r?\n(.*?)^```/ms.exec(readFileSync(join(PROJECT, 'CONTRIBUTING.md'), 'utf8'))!;
  const checkout = temporaryFolder();
  copyProject(checkout);
  mkdirSync(join(checkout, 'labs/sharding'));
  writeFileSync(join(checkout, 'labs/sharding/lab.ts'), source);
  npmRun(checkout, 'lab sharding --quick --machine laptop --threads 2');

  const [file] = globSync('reports/sharding/*.json', { cwd: checkout });
  const { headline, overview } = readResult(readFileSync(join(checkout, file)));
  expect(headline).toMatch(/sharding makes a counter \S+ as fast/);
  expect(overview.findings).toMatchObject([{ section: 'adding', cause: 'Each shard has its own cache line.' }]);
});
