/** `lab NAME --help`: one lab's question, parameters and examples, from its declaration. */
import { Command as Parser } from 'commander';
import { commandLine } from '../../io/command-line.ts';
import { discover, type Registry } from '../../kernel/registry.ts';
import { withOwn } from '../../lab/plan/own-registry.ts';
import type { LabSpec } from '../../lab/spec.ts';
import { type Parameter, parametersOf } from '../../lab/workload/parameters.ts';
import { examplesText, helpOf, noteText, termsText } from '../terminal/help.ts';
import { parameterNames, parameterRow, sectionsWith } from './workload.ts';

export async function labHelp(lab: LabSpec): Promise<string> {
  // A lab that a user has just added has no npm script yet, so these commands do not begin with `lab:`.
  const command = (args: string): string => commandLine('lab', `${lab.name} ${args}`);
  const parameters = parameterRows(lab, withOwn(lab, await discover()));
  const notes = [
    lab.forMessage &&
      `${command('./message.js')} measures your own message or request, which that file exports. See docs/guide/messages.md.`,
    '--list shows the lab’s sections, each with its algorithms and its own defaults.',
    `${commandLine('lab', '--help')} lists the flags that all labs share, such as --threads.`,
  ];
  return [
    helpOf(new Parser().helpOption(false).description(lab.question), command('[flags]')),
    parameters.length > 0
      ? termsText('Parameters and their defaults (set or sweep them with --param):', parameters)
      : noteText('This lab has no workload parameters.'),
    examplesText(['--quick', ...(lab.examples ?? []), '--list'].map(command)),
    ...notes.filter((note) => note !== undefined).map(noteText),
  ].join('\n');
}

/** Several sections may have a parameter. Its row describes it in the section that `--param` then measures. */
function parameterRows(lab: LabSpec, registry: Registry): string[][] {
  // The lab chooses its thread counts for the machine, and --threads replaces them.
  const names = parameterNames(lab, registry).filter((name) => name !== 'threads');
  return names.flatMap((name) => {
    const [section] = sectionsWith(new Map([[name, []]]), lab, registry, undefined, null);
    const parameter = parametersOf(section, registry).get(name) as Parameter;
    return parameter.subjects || parameter.isDerived ? [] : [parameterRow(section, parameter)];
  });
}
