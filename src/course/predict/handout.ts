/** The questions of a lab's handout. The handout is their only place: data refers to their numbers. */
import { commandLine } from '../../io/command-line.ts';

export interface Question {
  readonly number: number;
  readonly text: string;
}

/** Questions to be answered before a run. */
export interface Round {
  /** What the questions have in common, in lines. */
  readonly intro: readonly string[];
  /** The run that they are about. */
  readonly command: string;
  readonly questions: readonly Question[];
}

const COMMAND = /npm run (lab:[\w-]+)(?: -- ([^#`\n]*[^#`\s]))?/g;
/** A round ends in its own section: an earlier section may have model answers. */
const ROUND = /^## .*\n((?:(?!## ).*\n)*?)\*\*Look\*\*/gm;

/** Each section that begins with questions and then says where to **look**. @param markdown - the text of the handout. */
export function roundsOf(markdown: string): Round[] {
  const commands = (text: string) => [...text.matchAll(COMMAND)].map(([, name, args]) => commandLine(name, args));
  const text = markdown.replaceAll('\r\n', '\n');
  return [...text.matchAll(ROUND)].map(({ 1: asked, index, 0: whole }) => {
    const [intro, ...items] = asked.split(/^(?=\d+\. )/m);
    return {
      intro: linesOf(intro.replaceAll(/```[\s\S]*?```/g, '')),
      command: commands(text.slice(0, index + whole.length)).at(-1) ?? commands(text)[0] ?? '',
      questions: items.map((item) => ({
        number: Number.parseInt(item, 10),
        text: linesOf(item.replace(/^\d+\. /, '')).join(' '),
      })),
    };
  });
}

/** Paragraphs, items of lists and rows of tables, each in a line and without markup. */
function linesOf(markdown: string): string[] {
  return plain(markdown.trim())
    .split(/\n(?=\s*(?:\n|[-|]))/)
    .map((line) => line.trim().replaceAll(/\s+/g, ' '))
    .filter((line) => line !== '' && !/^[|-]+$/.test(line));
}

/** Links to code become its path. */
function plain(markdown: string): string {
  return markdown
    .replaceAll(/\[`[^\]]*`\]\((?:\.\.\/)*([^)]+)\)/g, '$1')
    .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replaceAll(/[`*]/g, '');
}
