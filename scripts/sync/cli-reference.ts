/** The generated blocks of docs/reference/cli.md. They have the same sources as `--help`. */

import type { CommandEntry } from '../../src/cli/commands.ts';
import { type Flags, PLACEHOLDERS } from '../../src/cli/terminal/arguments.ts';
import type { Command } from '../../src/cli/terminal/command.ts';
import { commandLine, posixCommandLine } from '../../src/io/command-line.ts';
import { markdownTable } from '../../src/io/markdown-table.ts';
import { firstMention } from './first-mention.ts';

/** The command under which each flag was first described, by the flag's row. */
type Described = Map<string, string>;

export async function cliBlocks(entries: readonly CommandEntry[]): Promise<Record<string, string>> {
  const listed = entries.filter(({ group }) => group !== undefined);
  const rows = listed.map(({ name, group = '', summary }, at) => [
    group === listed[at - 1]?.group ? '' : group.replace(/:$/, ''),
    link(name),
    summary,
  ]);
  const described: Described = new Map();
  const sections: string[] = [];
  for (const { name, summary, load } of listed) {
    const command = (await load()).default;
    sections.push(
      `## ${name}`,
      ...(command.notes ? [] : [sentence(summary)]),
      ...paragraphs([name], command, described),
    );
    for (const [word, subcommand] of command.subcommands ?? [])
      sections.push(
        `### ${name} ${word}`,
        sentence(subcommand.summary),
        ...paragraphs([name, word], subcommand, described),
      );
  }
  return { overview: markdownTable(['task', 'command', 'purpose'], rows), commands: sections.join('\n\n') };
}

/** @param words - the command's name, and that of the subcommand. */
function paragraphs(words: readonly string[], command: Command, described: Described): string[] {
  const [name] = words;
  const { usage, flags, examples = [] } = command;
  return [
    `\`${posixCommandLine(name, usage)}\``,
    ...flagParagraphs(words.join(' '), flags, described),
    ...notesOf(name, command).map(asMarkdown),
    // A command that takes only flags needs no example beside their table.
    ...examples.slice(0, usage === '[flags]' ? 0 : 1).map((args) => `Example: \`${posixCommandLine(name, args)}\``),
  ];
}

/** The page has one table of exit codes, and a section for each subcommand, so it omits the notes that list these. */
function notesOf(name: string, { notes = [], subcommands }: Command): string[] {
  const repeated = ['Exit codes:', ...[...(subcommands?.keys() ?? [])].map((word) => commandLine(name, word))];
  return notes.filter((note) => !repeated.some((text) => note.includes(text)));
}

function flagParagraphs(name: string, flags: Flags, described: Described): string[] {
  const byOwner = Map.groupBy(Object.entries(flags), (flag) => firstMention(described, rowOf(flag).join(), name));
  const rows = (byOwner.get(name) ?? []).map(rowOf);
  const shared = [...byOwner]
    .filter(([owner]) => owner !== name)
    .map(([owner, own]) => `As for ${link(owner)}: ${own.map(([flag]) => `\`--${flag}\``).join(', ')}.`);
  return [...(rows.length > 0 ? [markdownTable(['flag', 'meaning'], rows)] : []), ...shared];
}

function sentence(summary: string): string {
  return `${summary[0].toUpperCase()}${summary.slice(1)}.`;
}

function rowOf([flag, { type, what }]: [string, Flags[string]]): string[] {
  return [`\`--${flag}${PLACEHOLDERS[type]}\``, asMarkdown(what)];
}

function link(command: string): string {
  return `[\`${command}\`](#${command.replace(':', '').replace(' ', '-')})`;
}

const COMMAND = /npm run [\w:-]+(?: -- (?:--[\w-]+ )?[\w-]+(?: [A-Z]+\b)?)?/;
const FLAG = /(?<=^|[ (])(?:node )?--[a-z][\w-]*/;
const CODE = new RegExp(`${COMMAND.source}|${FLAG.source}`, 'g');

/** Help is plain text: commands and flags become code, and the paths of documents become links. */
function asMarkdown(text: string): string {
  return text
    .replaceAll(' "--" ', ' -- ') // as `commandLine` prints it on Windows
    .replace(/[<*]/g, '\\$&')
    .replace(CODE, '`$&`')
    .replace(/\bdocs\/([\w/-]+\.md(?:#[\w-]+)?)/g, '[$&](../$1)');
}
