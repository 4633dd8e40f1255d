/** The screenshots of the README and the manual: parts of the pages that crosscore writes, as Chromium shows them. */
import { execFileSync } from 'node:child_process';
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, chromium, type Page } from 'playwright-core';
import { readLabRun } from '../../src/cli/lab/gallery.ts';
import { UsageError } from '../../src/cli/terminal/failure.ts';
import { LAUNCHER } from '../../src/cli/terminal/launcher.ts';
import { readNamed } from '../../src/compare/shared/runs/read-sides.ts';
import { solvedStub } from '../../src/course/stub.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { renderPage } from '../../src/report/page/page.ts';

const VIEWPORT = { width: 1280, height: 1000 };
const PAGE_URL = 'https://crosscore.invalid/';
const MARGIN_PX = 8;
/** The command of docs/guide/comparing.md. */
const COMPARE_ARGUMENTS: readonly string[] = [
  'reports/gallery/epyc-kvm-2c/locks.json',
  '--with=zen5-kvm-2c,xeon-kvm-2c',
  '--names=Zen 3,Zen 5,Xeon',
];
const CHROMIUM = process.env.CHROMIUM ?? '/usr/bin/chromium';

interface Screenshot {
  readonly name: string;
  /** Returns the page's HTML. */
  readonly page: () => string | Promise<string>;
  /** What the user does first. */
  readonly prepare?: (page: Page) => Promise<void>;
  /** The picture encloses the first match of each of these selectors. Absent: the viewport. */
  readonly parts?: readonly string[];
}

export const SCREENSHOTS: readonly Screenshot[] = [
  { name: 'report', page: () => referenceReport('ringbuf'), parts: ['h1', '.opening'] },
  { name: 'cache-lines', page: () => referenceReport('ringbuf'), parts: ['#traffic'] },
  {
    name: 'comparison',
    page: () => pageOfCommand((out) => ['compare', '--out', out, ...COMPARE_ARGUMENTS]),
    parts: ['h1', ':nth-match(.board, 3)'],
  },
  {
    name: 'core-to-core',
    page: () => reportOf('reports/gallery/desktop.simulated/suite.json.gz', 'latency'),
    parts: ['#s-matrix-heat-map'],
  },
  {
    name: 'scaling',
    page: () => reportOf('reports/gallery/xeon-4s.simulated/locks.json.gz', 'locks'),
    parts: ['.caption:has(+ #s-threads-scaling)', '#s-threads-scaling'],
  },
  {
    name: 'timeline',
    page: () => pageOfCommand((out) => ['profile', '--out', out, 'docs/examples/word-counts.js']),
    parts: ['#timeline'],
  },
  {
    name: 'course-page',
    page: () => pageOfCommand((out) => ['exercise', 'page', join(out, 'course.html')]),
    prepare: failFirstExercise,
  },
];

/** Returns the paths of the pictures, relative to the project. */
export async function writeScreenshots(): Promise<string[]> {
  if (!existsSync(CHROMIUM)) throw new UsageError(`Chromium is not at ${CHROMIUM}: install it or set CHROMIUM.`);
  const browser = await chromium.launch({ executablePath: CHROMIUM, args: ['--no-sandbox'] });
  try {
    const paths: string[] = [];
    for (const screenshot of SCREENSHOTS) paths.push(await take(browser, screenshot));
    return paths;
  } finally {
    await browser.close();
  }
}

async function take(browser: Browser, screenshot: Screenshot): Promise<string> {
  const content = await screenshot.page();
  const page = await browser.newPage({
    viewport: VIEWPORT,
    deviceScaleFactor: 1.5,
    bypassCSP: true,
    reducedMotion: 'reduce',
  });
  // The course's page needs an origin for its storage.
  await page.route(PAGE_URL, (route) => route.fulfill({ body: content, contentType: 'text/html' }));
  await page.goto(PAGE_URL);
  await page.addStyleTag({
    content: `${fontFace(400)} ${fontFace(600)} :root { --sans: Inter; } .save { display: none !important; }`,
  });
  await page.evaluate('document.fonts.ready');
  await screenshot.prepare?.(page);
  const path = `docs/images/${screenshot.name}.png`;
  const area = screenshot.parts && { clip: await boxAround(page, screenshot.parts), fullPage: true };
  await page.screenshot({ path: join(PROJECT, path), ...area });
  await page.close();
  return path;
}

async function boxAround(
  page: Page,
  selectors: readonly string[],
): Promise<Record<'x' | 'y' | 'width' | 'height', number>> {
  const boxes = [];
  for (const selector of selectors) {
    const box = await page.locator(selector).first().boundingBox();
    if (box === null) throw new Error(`The page “${await page.title()}” does not show ${selector}.`);
    boxes.push(box);
  }
  const x = Math.min(...boxes.map((box) => box.x)) - MARGIN_PX;
  const y = Math.min(...boxes.map((box) => box.y)) - MARGIN_PX;
  const right = Math.max(...boxes.map((box) => box.x + box.width)) + MARGIN_PX;
  const bottom = Math.max(...boxes.map((box) => box.y + box.height)) + MARGIN_PX;
  return { x, y, width: right - x, height: bottom - y };
}

/** Runs an answer that forgets to count the hop, so that the page shows a counterexample. */
async function failFirstExercise(page: Page): Promise<void> {
  const [path] = globSync('labs/**/exercises/0.1-*/solution.ts', { cwd: PROJECT }).map((file) => join(PROJECT, file));
  const solution = solvedStub({ path, text: readFileSync(path, 'utf8') }, null);
  await page.goto(`${PAGE_URL}#0.1`);
  await page.locator('.cm-content').press('ControlOrMeta+a');
  await page.keyboard.insertText(solution.replace('hops + 1', 'hops'));
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await page.locator('.bench svg').first().waitFor();
}

async function referenceReport(lab: string): Promise<string> {
  return renderPage(await readLabRun(lab, 'real'), { fileName: `${lab}.json.gz`, sha256: '' });
}

async function reportOf(path: string, lab: string): Promise<string> {
  const run = readNamed(join(PROJECT, path), path).find(({ record }) => record.lab.name === lab);
  if (run === undefined) throw new UsageError(`${path} has no run of ${lab}: record one.`);
  return renderPage(await reconcluded(run.record), { fileName: path, sha256: '' });
}

/** Runs a command that writes one page into a folder. */
function pageOfCommand(wordsFor: (folder: string) => readonly string[]): string {
  const out = mkdtempSync(join(tmpdir(), 'crosscore-'));
  try {
    execFileSync(process.execPath, [LAUNCHER, ...wordsFor(out)], { cwd: PROJECT, stdio: 'pipe' });
    const [page] = globSync('*.html', { cwd: out });
    return readFileSync(join(out, page), 'utf8');
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

/** Pages use the system's font; a picture must not depend on the machine that takes it. */
function fontFace(weight: number): string {
  const file = createRequire(import.meta.url).resolve(`@fontsource/inter/files/inter-latin-${weight}-normal.woff2`);
  return `@font-face { font-family: Inter; font-weight: ${weight}; src: url(data:font/woff2;base64,${readFileSync(file, 'base64')}); }`;
}
