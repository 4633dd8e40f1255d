/** The generated blocks of docs/reference/cli.md. They have the same sources as `--help`. */
import type { CommandEntry } from '../../src/cli/commands.ts';
import { type Flags, PLACEHOLDERS } from '../../src/cli/terminal/arguments.ts';
import type { Command } from '../../src/cli/terminal/command.ts';
import { posixCommandLine } from '../../src/io/command-line.ts';
import { markdownTable } from '../../src/io/markdown-table.ts';

/** The command under which each flag was first described. Commands that share a flag share its object. */
type Described = Map<Flags[string], string>;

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
    sections.push(`## ${name}`, ...paragraphs(name, summary, command, described));
    for (const [word, subcommand] of command.subcommands ?? [])
      sections.push(`### ${name} ${word}`, ...paragraphs(name, subcommand.summary, subcommand, described));
  }
  return { overview: markdownTable(['task', 'command', 'purpose'], rows), commands: sections.join('\n\n') };
}

function paragraphs(name: string, summary: string, command: Command, described: Described): string[] {
  const { usage, flags, examples = [], notes = [] } = command;
  return [
    `${summary[0].toUpperCase()}${summary.slice(1)}: \`${posixCommandLine(name, usage)}\``,
    ...flagParagraphs(name, flags, described),
    ...notes.map(asMarkdown),
    ...(examples.length > 0
      ? [['```sh', ...examples.map((args) => posixCommandLine(name, args)), '```'].join('\n')]
      : []),
  ];
}

function flagParagraphs(name: string, flags: Flags, described: Described): string[] {
  const byOwner = Map.groupBy(Object.entries(flags), ([, flag]) => described.getOrInsert(flag, name));
  const rows = (byOwner.get(name) ?? []).map(([flag, { type, what }]) => [
    `\`--${flag}${PLACEHOLDERS[type]}\``,
    asMarkdown(what),
  ]);
  const shared = [...byOwner]
    .filter(([owner]) => owner !== name)
    .map(([owner, own]) => `As for ${link(owner)}: ${own.map(([flag]) => `\`--${flag}\``).join(', ')}.`);
  return [...(rows.length > 0 ? [markdownTable(['flag', 'meaning'], rows)] : []), ...shared];
}

function link(command: string): string {
  return `[\`${command}\`](#${command.replace(':', '')})`;
}

/** Help is plain text: flags become code, and the paths of documents become links. */
function asMarkdown(text: string): string {
  return text
    .replaceAll(' "--" ', ' -- ') // as `commandLine` prints it on Windows
    .replace(/[<*]/g, '\\$&')
    .replace(/(?<=^|[ (])--[a-z][\w-]*/g, '`$&`')
    .replace(/\bdocs\/([\w/-]+\.md(?:#[\w-]+)?)/g, '[$&](../$1)');
}
