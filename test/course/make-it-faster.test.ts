import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { FLAGS, readRunRequest } from '../../src/cli/lab/request.ts';
import { readArguments } from '../../src/cli/terminal/arguments.ts';
import { exerciseFolders } from '../../src/course/find.ts';
import { solvedStub } from '../../src/course/stub.ts';
import { checkKernel } from '../../src/kernel/dialect.ts';
import { findLabs } from '../../src/lab/find.ts';
import { planLab } from '../../src/lab/measure/measure.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const EVERYDAY_CODE = 'const next = (index: number) => index + 1;\n';

test.for([
  { id: '1.1', target: 'spsc-cached', params: {}, command: 'ringbuf --section one-at-a-time' },
  { id: '5.1', target: 'cas-backoff', params: { sharded: 0 }, command: 'counters --threads 2 --param sharded=0' },
  {
    id: '5.4',
    target: 'ttas-backoff',
    params: { algorithm: 1 },
    command: 'locks --section contended --threads 2 --param algorithm=1',
  },
  { id: '2.3', target: 'parking', params: {}, command: 'barriers --section own-cpu,oversubscribed' },
])(
  'the lab command of 0.11.0 for $id compares a plain copy of an answer with $target',
  async ({ id, target, params, command }) => {
    const folder = exerciseFolders().find((path) => basename(path).startsWith(`${id}-`))!;
    const path = join(folder, 'solution.ts');
    const answer = EVERYDAY_CODE + solvedStub({ path, text: readFileSync(path, 'utf8') }, null);
    const copy = join(temporaryFolder(), `${id}-first.ts`);
    writeFileSync(copy, answer);

    const [name, ...workload] = command.split(' ');
    const flags = [...workload, '--quick', '--backend', 'wasm', '--also', copy, '--subjects', `${id}-first,${target}`];
    const lab = (await findLabs()).get(name)!;
    const request = await readRunRequest(lab, readArguments([...flags, '--machine', 'core:4 pu:1'], FLAGS));

    const [{ cells }] = planLab(lab, request).plan.sections;
    const cellsByName = Map.groupBy(cells, ({ subject }) => subject.spec.name);
    expect(cellsByName.get(target)).toHaveLength(1);
    expect(cellsByName.get(`${id}-first`)).toMatchObject([{ params }]);
    const [{ subject }] = cellsByName.get(`${id}-first`)!;
    expect(checkKernel(subject.path, answer).errors).toEqual([]);
  },
);
