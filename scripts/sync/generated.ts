/** The files that `npm run sync` generates from other parts of the repository. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { COMMANDS } from '../../src/cli/commands.ts';
import { readGallery, readNative, readSimulated } from '../../src/cli/lab/gallery.ts';
import { UsageError } from '../../src/cli/terminal/failure.ts';
import { discover, PROJECT } from '../../src/kernel/registry.ts';
import { findLabs } from '../../src/lab/find.ts';
import { FUNCTION_LAB } from '../../src/lab/function/lab.ts';
import { findProtocols } from '../../src/replication/find.ts';
import { handoutFiles } from './answer-keys.ts';
import { apiBlocks } from './api-reference.ts';
import { renderCatalogue } from './catalogue.ts';
import { cliBlocks } from './cli-reference.ts';
import { renderCompiled } from './compiled.ts';
import { readDeclarations } from './declarations.ts';
import { jsonSchemas } from './json-schemas.ts';
import { renderMessageScreen, renderMessagesExcerpt, renderRingExcerpt, renderScreen } from './lab-screen.ts';
import { lessonFiles } from './lessons/lessons.ts';
import { realRings, renderSpeedupRange } from './lessons/real-rings.ts';
import { renderLockCosts } from './lock-costs.ts';
import { lockCurvePicture } from './lock-curve.ts';
import { renderMachineComparison } from './machine-comparison.ts';
import { readHeadlineRuns } from './median-run.ts';
import { renderModelErrors } from './model-errors.ts';
import { protocolBlocks } from './protocol-tables.ts';
import { renderResults } from './results-page.ts';
import { trafficPictures } from './traffic-pictures.ts';

export interface GeneratedFile {
  /** Relative to the project. */
  readonly path: string;
  /** The expected content. */
  readonly text: string;
  /** The current content; empty if the file does not exist. */
  readonly found: string;
}

/** All files that are generated or contain a generated block. @throws UsageError if a block's markers are missing. */
export async function generateFiles(): Promise<GeneratedFile[]> {
  const registry = await discover();
  const { subjects } = registry;
  const labs = await findLabs();
  const gallery = await readGallery();
  const ringRuns = await readHeadlineRuns(gallery);
  const [headline] = ringRuns;
  const native = readNative();
  const titles = new Map([...labs.values()].map(({ name, title }) => [name, title]));
  const manifest = await read('package.json');
  const pictures = trafficPictures(gallery);
  return Promise.all([
    whole('docs/catalogue.md', renderCatalogue(subjects)),
    withBlocks('docs/results.md', {
      gallery: renderResults(gallery, titles, native, await readSimulated(), ringRuns),
      costs: await renderLockCosts(),
    }),
    withBlocks('README.md', {
      screen: renderRingExcerpt(headline.record),
      range: renderSpeedupRange(await realRings()),
      messages: renderMessagesExcerpt(headline.record),
      machines: await renderMachineComparison(),
    }),
    withBlocks('docs/guide/measuring.md', { screen: await renderScreen(headline.record) }),
    withBlocks('docs/guide/messages.md', { screen: await renderMessageScreen() }),
    withBlocks('docs/reference/simulated.md', {
      errors: await renderModelErrors(registry),
    }),
    withBlocks('docs/reference/replication.md', protocolBlocks(await findProtocols())),
    withBlocks('docs/reference/cli.md', await cliBlocks(COMMANDS)),
    withBlocks('docs/reference/api.md', apiBlocks(await readDeclarations())),
    ...jsonSchemas().map(([name, text]) => whole(`docs/reference/schemas/${name}`, text)),
    whole('docs/images/lock-curve.svg', await lockCurvePicture()),
    ...pictures.map(([name, text]) => whole(`docs/images/${name}`, text)),
    ...(await lessonFiles(gallery)).map(([path, text]) => whole(`labs/lessons/${path}`, text)),
    ...(await handoutFiles()).map(([path, text]) => whole(path, text)),
    whole('package.json', withLabScripts(manifest, [...labs.keys(), FUNCTION_LAB.name].sort())),
    whole('src/library/compiled.ts', await renderCompiled(subjects)),
  ]);
}

async function whole(path: string, text: string): Promise<GeneratedFile> {
  return { path, text, found: await read(path) };
}

/** A file that is written by hand, except for these blocks. */
async function withBlocks(path: string, blocks: Readonly<Record<string, string>>): Promise<GeneratedFile> {
  const found = await read(path);
  const text = Object.entries(blocks).reduce((text, [name, block]) => replaceBlock(path, text, name, block), found);
  return { path, text, found };
}

/** Replaces the text between `<!-- name -->` and `<!-- /name -->`. */
export function replaceBlock(path: string, text: string, name: string, content: string): string {
  const [begin, end] = [`<!-- ${name} -->`, `<!-- /${name} -->`];
  const from = text.indexOf(begin);
  const to = text.indexOf(end);
  if (from < 0 || to < from)
    throw new UsageError(`${path}: the block from ${begin} to ${end} is missing. Restore these two lines.`);
  return `${text.slice(0, from + begin.length)}\n${content}\n${text.slice(to)}`;
}

/** package.json with one script `lab:<name>` per existing lab, after `lab`. */
export function withLabScripts(manifest: string, labs: readonly string[]): string {
  const parsed = JSON.parse(manifest) as { scripts: Record<string, string> };
  const scripts = Object.entries(parsed.scripts)
    .filter(([name]) => !name.startsWith('lab:'))
    .flatMap(([name, command]) =>
      name === 'lab' ? [[name, command], ...labs.map((lab) => [`lab:${lab}`, `${command} ${lab}`])] : [[name, command]],
    );
  return `${JSON.stringify({ ...parsed, scripts: Object.fromEntries(scripts) }, null, 2)}\n`;
}

async function read(path: string): Promise<string> {
  return readFile(join(PROJECT, path), 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return '';
    throw error;
  });
}
