/** The library's `pool()`, with a call of `run` for each request. */
import type { ProgramSettings, RequestWay } from '../../../src/contract.ts';
import '../../../src/library/index.ts'; // the harness then strips its types once for all visits
import { WAY_FIELDS } from './_common.ts';

function mainSource({ workers, replyFile, packageNamed }: ProgramSettings): string {
  return `import { pool } from ${packageNamed('crosscore')};
const workers = pool({ threads: ${workers} });
const tasks = workers.module(new URL(${replyFile}, import.meta.url));
export const request = (message) => tasks.run('reply', message);`;
}

export default {
  ...WAY_FIELDS,
  peer: { ...WAY_FIELDS.peer, source: 'src/library/pool/pool.ts' },
  name: 'pool()',
  title: 'The library’s pool(), with a call of run for each request',
  family: 'object',
  useWhen: 'replies mostly compute',
  mainSource,
  limits: ({ isAsync }) => [
    'Requests queue up without limit unless you set maxQueue.',
    ...(isAsync ? ['A worker awaits each reply before it starts the next.'] : []),
  ],
} satisfies RequestWay;
