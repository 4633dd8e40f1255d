import { checkTasks, moduleTasks } from '../../../src/check/js/check-module.ts';
import { findModule } from '../../../src/user-modules/inspect.ts';
import { moduleFile } from './modules.ts';

/** For the source text of each scenario: its failure, why it is inconclusive, or "ok". */
export async function verdictsOf(
  scenarios: readonly string[],
  head = '',
  files: Record<string, string> = {},
): Promise<string[]> {
  const exports = scenarios.map((scenario, i) => `export const s${String(i).padStart(3, '0')} = ${scenario};`);
  const tasks = moduleTasks(await findModule(moduleFile([head, ...exports].join('\n'), 'mine.js', files)));
  const found: string[] = [];
  await checkTasks(
    tasks,
    { seed: 1, timeoutMs: 600_000 },
    new AbortController().signal,
    () => {},
    (_, answer) => {
      if ('refused' in answer) throw new Error(answer.refused);
      const { failure, reason } = answer.exploration;
      found.push(failure ? (failure.kind === 'invariant' ? failure.sentence : failure.kind) : (reason ?? 'ok'));
    },
  );
  return found;
}
