/** The generated parts of the lessons: their figures, their tables of real machines, and their listings, which are copied from programs that tests run. */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { GalleryRecord } from '../../../src/cli/lab/gallery.ts';
import { findLessons, LESSONS, lessonPrograms } from '../../../src/course/lessons.ts';
import { parseKernel } from '../../../src/kernel/dialect/source.ts';
import type { LabResult } from '../../../src/results/format/schema.ts';
import { subjectsPicture } from '../traffic-pictures.ts';
import { drawCosts } from './costs.ts';
import { CHARTS, DIAGRAMS, OUTCOMES } from './figures.ts';
import { NETWORK_CHARTS, networkDiagrams } from './network/figures.ts';
import { drawOutcomes } from './outcomes.ts';
import { realRings, renderSlowdowns, renderSpeedups } from './real-rings.ts';
import { scalingFigures } from './scaling.ts';
import { drawSchedule } from './schedule.ts';

/** `<!-- listing FILE FUNCTION… -->`, and the block of code after it. */
const LISTING = /^(<!-- listing (\S+) (.+) -->\n)(?:```ts\n[\s\S]*?^```\n)?/gm;
/** `<!-- table NAME -->`, and the table after it. */
const TABLE = /^(<!-- table (\S+) -->\n)(?:\|.*\n)*/gm;

/** Returns paths below labs/lessons, and contents. */
export async function lessonFiles(gallery: readonly GalleryRecord[]): Promise<[path: string, text: string][]> {
  const figures = Object.entries({ ...DIAGRAMS, ...networkDiagrams() });
  for (const [name, chart] of Object.entries({ ...CHARTS, ...NETWORK_CHARTS }))
    figures.push([name, drawCosts(chart, findRun(gallery, chart.lab))]);
  for (const [name, chart] of Object.entries(OUTCOMES))
    figures.push([name, drawOutcomes(chart, findRun(gallery, 'litmus'))]);
  figures.push(['0-traffic', subjectsPicture(findRun(gallery, 'counters'), ['fetch-add', 'striped'])]);
  figures.push(...(await scalingFigures()));
  const rings = await realRings();
  const tables: Record<string, string> = { speedups: renderSpeedups(rings), slowdowns: renderSlowdowns(rings) };
  const texts: [string, string][] = [];
  for (const lesson of findLessons()) {
    const broken = (await lessonPrograms(lesson)).filter(({ fewest }) => fewest !== null);
    const markdown = readFileSync(lesson.path, 'utf8');
    for (const [index, puzzle] of broken.entries()) {
      const name = `${lesson.number}-schedule-${index + 1}`;
      if (markdown.includes(`(figures/${name}.svg)`)) figures.push([name, drawSchedule(puzzle)]);
    }
    const text = withListings(markdown).replaceAll(TABLE, (_, marker, name) => `${marker}${tables[name]}\n`);
    texts.push([basename(lesson.path), text]);
  }
  return [...texts, ...figures.map(([name, text]): [string, string] => [`figures/${name}.svg`, text])];
}

function findRun(gallery: readonly GalleryRecord[], lab: string): LabResult {
  const run = gallery.find(({ record }) => record.lab.name === lab);
  if (!run) throw new Error(`A lesson shows the lab ${lab}, but the gallery has no run of it.`);
  return run.record;
}

function withListings(markdown: string): string {
  return markdown.replaceAll(LISTING, (_, marker: string, file: string, names: string) => {
    const functions = names.split(' ').map((name) => functionText(join(LESSONS, 'programs', file), name));
    return `${marker}\`\`\`ts\n${functions.join('\n\n')}\n\`\`\`\n`;
  });
}

function functionText(path: string, name: string): string {
  const { text, program } = parseKernel(path, readFileSync(path, 'utf8'));
  for (const statement of program.body) {
    const node = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
    if (node?.type === 'FunctionDeclaration' && node.id.name === name) return text.slice(node.start, node.end);
  }
  throw new Error(`A lesson lists the function ${name}, but ${path} has none.`);
}
