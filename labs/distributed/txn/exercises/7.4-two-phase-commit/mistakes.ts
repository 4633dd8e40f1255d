/** Typical mistakes, as changes of the solution. */
import type { defineExercise } from 'crosscore/exercise';

export const MISTAKES: NonNullable<Parameters<typeof defineExercise>[0]['mistakes']> = [
  {
    name: 'counts votes instead of voters',
    replace: [['voters.delete(from)', 'voters.delete([...voters][0])']],
    stage: 'duplicates',
    says: 'needs a yes from every participant',
  },
  {
    name: 'sends the decision only once',
    replace: [['if (entry.unacknowledged.size > 0) context.resetTimer(id, TIMEOUT_MS);', 'context.cancelTimer(id);']],
    stage: 'unreachable participant',
    says: 'still holds its locks',
  },
  {
    name: 'a prepared participant aborts after a timeout',
    replace: [
      ["if (type === 'prepare') {", '$& context.setTimer(id, 1000);'],
      [
        '} satisfies NodeProgram<undefined',
        "onTimer({ disk }, id) { if (disk.get(id) === 'prepared') database.abort(id); disk.set(id, 'aborted'); }, $&",
      ],
    ],
    stage: 'unreachable participant',
    says: 'Atomicity is violated',
  },
  {
    name: 'forgets an abort that overtakes its prepare',
    replace: [["log.set(id, type === 'commit'", 'if (log.has(id)) $&']],
    stage: 'duplicates',
    says: 'still holds its locks',
  },
  {
    name: 'a participant forgets its vote in a crash',
    replace: [['context.disk ??= new Map();\n    },', 'context.disk = new Map();\n    },']],
    stage: 'unreachable participant',
    says: 'still holds its locks',
  },
  {
    name: 'the coordinator forgets its decision in a crash',
    replace: [
      ['for (const id of context.disk.keys())', 'for (const entry of context.disk.values()) entry.outcome = null; $&'],
    ],
    stage: 'coordinator crashes',
    says: 'Atomicity is violated',
  },
  {
    name: 'the coordinator does not resume after a crash',
    replace: [['for (const id of context.disk.keys())', 'for (const [id, { outcome }] of context.disk) if (!outcome)']],
    stage: 'coordinator crashes',
    says: 'still holds its locks',
  },
];
