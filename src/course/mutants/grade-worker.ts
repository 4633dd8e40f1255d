import { exerciseIn } from '../find.ts';
import { judgeFile } from '../judge-file.ts';
import { captureConsole } from '../printed.ts';
import type { Fate } from './grade.ts';

captureConsole();

export default async ({ folder, path }: { folder: string; path: string }): Promise<Fate> => {
  const results = judgeFile(await exerciseIn(folder), path, { effort: 'quick', shrinkingMs: 0 });
  for await (const { rung, outcome } of results) {
    if (outcome.verdict === 'fail') return { kind: 'killed', why: rung };
    if (outcome.verdict === 'unknown') return { kind: 'inconclusive', why: outcome.sentence };
  }
  return { kind: 'survived' };
};
