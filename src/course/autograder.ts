/** The files of an autograder archive for Gradescope, which unpacks it into /autograder/source. */
import { readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { PROJECT } from '../io/paths.mjs';
import { posixWord } from '../io/shell-word.ts';
import type { FoundExercise } from './find.ts';
import { UNFINISHED_RESULTS } from './grade/gradescope.ts';
import { type Files, folderFiles, isOfCourse, json } from './handed-out.ts';

/** Gradescope runs these two. */
export const SCRIPTS: readonly string[] = ['setup.sh', 'run_autograder'];

/** The npm of Ubuntu may be too old for the Node.js that crosscore needs. */
const NPM_VERSION = '11.19.1';
/** Left for saving the results before Gradescope's timeout. */
const RESERVE_SECONDS = 30;
const CROSSCORE = 'node node_modules/crosscore/src/cli/crosscore.mjs';

/** The variable is for trying the archive elsewhere. */
const START = `root=\${AUTOGRADER_ROOT:-/autograder}
export PATH=$root/source/tools/node/bin:$PATH`;

interface AutograderOptions {
  /** The assignment's timeout on Gradescope. */
  readonly minutes: number;
  readonly perPart: boolean;
  /** By the exercise's folder. Any other has a point for each stage. */
  readonly points: ReadonlyMap<string, number>;
}

/** @param dependency - how npm finds crosscore. */
export function autograderFiles(
  exercises: readonly FoundExercise[],
  dependency: string,
  options: AutograderOptions,
): Files {
  return new Map([
    ['setup.sh', setup()],
    ['run_autograder', runAutograder(exercises, options)],
    ['package.json', json({ private: true, type: 'module', dependencies: { crosscore: dependency } })],
    ['unfinished.json', json(UNFINISHED_RESULTS)],
    ...exercises.flatMap(ownExerciseFiles),
  ]);
}

/** Students never get this archive, so it has the whole folder of a teacher's own exercise. The package has those of the course. */
function ownExerciseFiles(found: FoundExercise): [path: string, content: string | Buffer][] {
  const { folder, name } = found;
  if (isOfCourse(found)) return [];
  return folderFiles(folder).map((file) => [
    `exercises/${name}/${file.replaceAll(sep, '/')}`,
    readFileSync(join(folder, file)),
  ]);
}

function setup(): string {
  const { devDependencies } = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8'));
  return `#!/usr/bin/env bash
# Gradescope runs this once, as root, when it builds the image. Node.js and all packages come from the npm registry.
set -euo pipefail
${START}
cd "$root/source"

if ! command -v npm >/dev/null || ! /sbin/ldconfig -p | grep libatomic.so.1 >/dev/null; then
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends ca-certificates git libatomic1 npm
fi
node_package=node-linux-$(node -p process.arch)
npm install --prefix tools --no-audit --no-fund "$node_package@${devDependencies.node}" npm@${NPM_VERSION}
ln -sfn "node_modules/$node_package" tools/node
hash -r
node tools/node_modules/npm/bin/npm-cli.js install --no-audit --no-fund

# Loads every exercise, so that an incomplete installation fails now and not for a student.
${CROSSCORE} exercise
`;
}

function runAutograder(exercises: readonly FoundExercise[], { minutes, perPart, points }: AutograderOptions): string {
  const ids = exercises.map(({ exercise }) => posixWord(exercise.id)).join(' ');
  const weights = exercises
    .filter(({ folder }) => points.has(folder))
    .map(({ exercise, folder }) => `${exercise.id}=${points.get(folder)}`);
  const weighted = weights.length > 0 ? ` --points ${posixWord(weights.join())}` : '';
  return `#!/usr/bin/env bash
# Gradescope runs this for each submission, and then reads results/results.json.
${START}
mkdir -p "$root/results"
cd "$root/source"
cp unfinished.json "$root/results/results.json" # the grader replaces it

# After an interrupt, the grader saves the exercises that it has finished.
timeout --signal=INT --kill-after=${RESERVE_SECONDS / 2} ${60 * minutes - RESERVE_SECONDS} \\
  ${CROSSCORE} exercise grade "$root/submission" ${ids}${perPart ? ' --per-part' : ''}${weighted} --gradescope --jobs 1 --out "$root/results"
exit 0
`;
}
