/** The course's page, as a teacher writes it and a student uses it: what its tests share. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { LAUNCHER } from '../../src/cli/terminal/launcher.ts';
import { escapeRegExp } from '../../src/io/escape-regexp.ts';
import { TIMEOUT_MS } from '../timeout.ts';

export const LONG = { timeout: 10 * TIMEOUT_MS };

/** Runs the command `exercise` in a folder. */
export function exercise(cwd: string, ...args: string[]): Promise<{ code: unknown; text: string }> {
  const { INIT_CWD, ...env } = process.env;
  return new Promise((resolve) => {
    execFile(process.execPath, [LAUNCHER, 'exercise', ...args], { cwd, env }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, text: stdout + stderr }),
    );
  });
}

/** Returns the address of the page. */
export async function writeCourse(folder: string, file: string, ...args: string[]): Promise<string> {
  const { code, text } = await exercise(folder, 'page', file, ...args);
  if (code !== 0) throw new Error(text);
  return pathToFileURL(join(folder, file)).href;
}

export async function goTo(page: Page, id: string): Promise<void> {
  await page.locator('main').waitFor();
  await page.evaluate((route) => location.assign(`#${route}`), id);
  await page.locator('.file', { hasText: new RegExp(`^${escapeRegExp(id)}-`) }).waitFor();
}

export async function write(page: Page, text: string): Promise<void> {
  await page.locator('.cm-content').press('ControlOrMeta+a');
  await (text === '' ? page.keyboard.press('Delete') : page.keyboard.insertText(text));
}

/** Returns the verdict, once the run has ended. */
export async function run(page: Page): Promise<string | null> {
  const button = page.getByRole('button', { name: 'Run', exact: true });
  await button.press('Enter');
  await button.waitFor(LONG);
  return page.locator('.bench .result[role=status]').textContent();
}

export async function grade(page: Page, text: string): Promise<string | null> {
  await write(page, text);
  return run(page);
}

export async function download(page: Page, path: string): Promise<void> {
  const started = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download answers' }).press('Enter');
  await (await started).saveAs(path);
}

/** Returns what the page says about the file. */
export async function load(page: Page, path: string): Promise<string | null> {
  const message = page.locator('.notice[role=status]');
  await message.evaluate((element) => element.replaceChildren());
  await page.locator('input[type=file]').setInputFiles(path);
  await message.waitFor();
  return message.textContent();
}

/** A file for exercise 0.1 that runs `code` when the token arrives. It is on line 5. */
export function tokenRing(code: string, head = ''): string {
  return `${head}
export default {
  init(context) { context.state = { hops: null }; },
  onMessage(context, _from, token) { context.state.hops = token.hops;
    ${code}
  },
};`;
}

export const PASS_ON = "context.send(context.peers[0], { type: 'token', hops: token.hops + 1 });";

/** Those that would leave the machine. */
export function onNetwork(requests: readonly string[]): string[] {
  return requests.filter((url) => !/^(?:blob|data|file):/.test(url));
}
