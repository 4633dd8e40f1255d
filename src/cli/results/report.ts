/** `npm run report -- PATH…`: render result files again, each beside itself, and update the index of a folder. */

import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { handedIn } from '../../compare/collect/handed-in.ts';
import { readRun } from '../../compare/collect/read-run.ts';
import { type Headlines, writeIndex } from '../../compare/index-page/write-index.ts';
import { RUN_FOLDERS } from '../../compare/shared/runs/run-folders.ts';
import { commandLine } from '../../io/command-line.ts';
import { printable } from '../../io/text-width.ts';
import { WriteFailed } from '../../io/write.ts';
import { isOwnPage } from '../../io/write-page.ts';
import { reconcluded } from '../../lab/conclude/reconclude.ts';
import { shareable } from '../../report/page/shareable.ts';
import { writeReport } from '../../report/page/write-report.ts';
import { type ResultFile, readResults } from '../../results/format/read-result.ts';
import { InvalidResult, readResultFile } from '../../results/format/result-file.ts';
import { withTrafficAtDistance } from '../lab/traffic.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { fromCaller, toCaller } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, failureText, UsageError } from '../terminal/failure.ts';

export default {
  usage: 'PATH…',
  flags: {},
  examples: ['reports/ringbuf/*.json', 'reports'],
  notes: [
    "For a folder, all result files in it and below it are rendered, and its index.html is updated. A suite's file gives a summary and a report for each lab.",
  ],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const { words } = args;
  if (words.length === 0)
    throw new UsageError(
      `No result file or folder was given: write ${commandLine('report', 'reports/<lab>/<run>.json')}.`,
    );
  const written: boolean[] = [];
  for (const typed of words) {
    const path = fromCaller(typed);
    written.push(
      await (isFolder(path)
        ? reportFolder(typed, path)
        : printPage(typed, () => report(path, readResults(readResultFile(path))))),
    );
  }
  return written.includes(false) ? EXIT.usage : EXIT.done;
}

/** @param headlines - gets those of the file's runs, for the index. */
async function report(path: string, file: ResultFile, headlines?: Headlines, indexFolder?: string): Promise<string> {
  const runs = await Promise.all(file.runs.map((run) => reconcluded(shareable(run)).then(withTrafficAtDistance)));
  printHiddenReasons(path, file);
  headlines?.set(path, new Map(runs.map(({ lab, headline }) => [lab.name, headline])));
  return writeReport(path, file.suite ? { ...file.suite, runs } : runs[0], indexFolder);
}

/** The pages of a file from an earlier release leave out why its cases failed. */
function printHiddenReasons(path: string, { runs }: ResultFile): void {
  const failed = runs.flatMap(({ cells }) => cells.filter(({ publicError }) => publicError !== undefined));
  for (const line of new Set(failed.map(({ subject, error }) => `${subject} failed: ${error}`)))
    process.stderr.write(`${printable(`${toCaller(path)}: ${line}`)}\n`);
}

/** @returns whether all pages were written. */
async function reportFolder(typed: string, folder: string): Promise<boolean> {
  // The runs of a lab are listed in the index one level up.
  const isListedAbove = RUN_FOLDERS.includes(basename(folder)) && isOwnPage(join(dirname(folder), 'index.html'));
  const top = isListedAbove ? dirname(folder) : folder;
  const results: string[] = [];
  const headlines: Headlines = new Map();
  const written: boolean[] = [];
  for await (const file of handedIn(folder)) {
    const found = readRun(file);
    const name = toCaller(file.path);
    if (found.kind === 'problem') written.push(complain(name, found.message));
    if (found.kind !== 'runs') continue;
    if (existsSync(file.path)) {
      results.push(file.path);
      written.push(await printPage(name, () => report(file.path, found, headlines, top)));
    } else
      written.push(
        complain(name, 'Expected a file beside which to write the report, found one in an archive: unpack it.'),
      );
  }
  if (results.length === 0 && !isOwnPage(join(top, 'index.html')))
    return complain(typed, 'This folder has no result files: name the folder that a lab has written to.');
  const listed = results.map((path) => relative(top, path).split(sep).join('/'));
  written.push(await printPage(typed, async () => writeIndex(top, listed, headlines)));
  return !written.includes(false);
}

/** Prints the path of the page, or why it was not written. */
async function printPage(name: string, write: () => Promise<string>): Promise<boolean> {
  try {
    process.stdout.write(`${await write()}\n`);
    return true;
  } catch (error) {
    if (error instanceof InvalidResult || error instanceof WriteFailed) return complain(name, error.message);
    process.stderr.write(`${printable(name)}: ${failureText(error)}\n`); // the other files still get their pages
    return false;
  }
}

function complain(name: string, message: string): false {
  process.stderr.write(`${printable(`${name}: ${message}`)}\n`);
  return false;
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false; // reading it says why
  }
}
