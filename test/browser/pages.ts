/** Report pages in a real browser: what its tests share. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, describe } from 'vitest';

const CHROMIUM = process.env.CHROMIUM ?? '/usr/bin/chromium';
const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

export interface Visit {
  /** What the browser wrote to its console, errors of scripts included. */
  readonly messages: readonly string[];
  /** Addresses asked for besides the page and its pictures. */
  readonly requests: readonly string[];
}

export interface Pages {
  /** Within hooks and tests: a folder that is removed after them. */
  folder(): string;
  visit(address: string, options: BrowserContextOptions, use: (page: Page) => Promise<void>): Promise<Visit>;
}

/** Skipped, with the reason, where there is no browser. */
export function describeInBrowser(title: string, define: (pages: Pages) => void): void {
  const isPresent = existsSync(CHROMIUM);
  if (!isPresent) console.log(`skipped, as there is no browser at ${CHROMIUM}: install chromium or set CHROMIUM`);
  describe.skipIf(!isPresent)(title, () => {
    let folder = '';
    let browser: Browser;
    beforeAll(async () => {
      folder = mkdtempSync(join(tmpdir(), 'crosscore-browser-'));
      browser = await chromium.launch({ executablePath: CHROMIUM, args: ['--no-sandbox', '--disable-gpu'] });
    });
    afterAll(async () => {
      await browser?.close();
      if (folder !== '') rmSync(folder, { recursive: true });
    });
    define({ folder: () => folder, visit: (...visit) => open(browser, ...visit) });
  });
}

async function open(browser: Browser, ...[address, options, use]: Parameters<Pages['visit']>): Promise<Visit> {
  const context = await browser.newContext({ reducedMotion: 'reduce', ...options });
  const page = await context.newPage();
  const messages: string[] = [];
  const requests: string[] = [];
  page.on('console', (message) => messages.push(message.text()));
  page.on('pageerror', (error) => messages.push(error.message));
  page.on('request', (request) => requests.push(request.url()));
  await page.goto(address);
  await use(page);
  await context.close();
  return { messages, requests: requests.filter((url) => url !== address && !url.startsWith('data:image/webp')) };
}

/** Opens every fold, and waits until the charts in them are drawn. */
export async function unfold(page: Page): Promise<void> {
  await page.evaluate(() => {
    for (const details of document.querySelectorAll('details')) details.open = true;
  });
  await page.locator('figure:has(> .canvas):not(.live)').first().waitFor({ state: 'detached' });
}

/** What axe finds wrong with the page; it must have been opened with `bypassCSP`. */
export async function violationsOf(page: Page): Promise<string[]> {
  await page.addScriptTag({ path: AXE });
  return page.evaluate(async () => {
    const { axe } = globalThis as unknown as typeof import('axe-core') & { axe: typeof import('axe-core') };
    const found = await axe.run();
    return found.violations.map(({ id, nodes }) => `${id}: ${nodes[0].html} (${nodes[0].failureSummary})`);
  });
}
