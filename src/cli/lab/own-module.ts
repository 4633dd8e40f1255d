/** The lab of a command line: a built-in one, or one that is made from the user's files. */
import { commandLine } from '../../io/command-line.ts';
import { shellWord } from '../../io/shell-word.ts';
import { findLab, labNames } from '../../lab/find.ts';
import { FUNCTION_LAB } from '../../lab/function/lab.ts';
import { askedRows } from '../../lab/plan/experiment.ts';
import { ownSubjectsOf } from '../../lab/plan/own-registry.ts';
import type { LabSpec } from '../../lab/spec.ts';
import { isObject } from '../../lab/subject-predicates.ts';
import { type Arguments, knownName } from '../terminal/arguments.ts';
import { UsageError } from '../terminal/failure.ts';
import { isModuleName } from '../terminal/file-hint.ts';
import { commandText } from './command-text.ts';
import { FLAGS, type LabRequest, readRequest } from './request.ts';

export interface CalledLab {
  readonly lab: LabSpec;
  /** The `npm run` name that runs it. */
  readonly script: string;
  /** The user's files, as typed. */
  readonly files: readonly string[];
}

/** @throws UsageError, ContractError */
export async function labFor(args: Arguments): Promise<CalledLab> {
  const [first, ...files] = args.words;
  // Only a user's file needs this module and its packages.
  const fileLabs = (): Promise<typeof import('./file-labs.ts')> => import('./file-labs.ts');
  if (isModuleName(first))
    return { lab: await (await fileLabs()).labOfScenarios(args), script: 'lab', files: args.words };

  const name = knownLab(first);
  if (name === FUNCTION_LAB.name)
    throw new UsageError(`This lab's flags follow its name: ${commandLine('lab:function', './work.js --quick')}`);
  const named = await findLab(name);
  const lab = files.length === 0 ? named : await (await fileLabs()).labOfFiles(named, files, args);
  return { lab, script: `lab:${named.name}`, files };
}

/** @throws UsageError with the nearest name. */
export function knownLab(typed: string): string {
  return knownName('lab', typed, [...labNames(), FUNCTION_LAB.name]);
}

export async function requestFor({ lab, script, files }: CalledLab, args: Arguments): Promise<LabRequest> {
  const request = await readRequest(lab, args);
  const command = commandText(
    script,
    FLAGS,
    args,
    request.seed,
    files.map((file) => shellWord(file)),
  );
  if (lab.experiment === undefined) return { ...request, command };
  const asked = askedRows(lab.experiment);
  const unasked = ownSubjectsOf(lab).filter((subject) => !asked.includes(subject.name) && !isObject(subject));
  return { ...request, command, mayBeInconclusive: unasked.map(({ name }) => name) };
}
