import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../../../io/paths.mjs';
import { SUITE_FOLDER } from '../../../results/format/suite-result.ts';
import { SCENARIO_LAB } from '../../../results/values/function-views.ts';

const LABS = readdirSync(join(PROJECT, 'labs'), { withFileTypes: true }).flatMap((entry) =>
  entry.isDirectory() ? entry.name : [],
);

/** The names of the folders that runs are written to. Those of a user's adapters and scenarios begin with `own-`. */
export const RUN_FOLDERS: readonly string[] = [...LABS, ...LABS.map((lab) => `own-${lab}`), SCENARIO_LAB, SUITE_FOLDER];
