/** Links from a page to files. They are relative, and name no private folder, because pages are shared. */
import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { type Content, type Html, html } from '../../io/html/html.ts';
import { PROJECT, pathWithin } from '../../io/paths.mjs';
import { isOwnPage } from '../../io/write-page.ts';

/** The relative URLs of the pages that list a report. */
export interface PageLinks {
  readonly indexUrl?: string | undefined;
  /** Only for a lab of a suite. */
  readonly summaryUrl?: string | undefined;
}

/**
 * Returns the relative URL of the index that lists a page.
 *
 * @param indexFolder - where an index is about to be written. Absent: the page's folder or the one above, if it has an index.
 */
export function indexUrlFor(page: string, indexFolder?: string): string | undefined {
  const folder = dirname(resolve(page));
  const isPending = (path: string): boolean => indexFolder !== undefined && !existsSync(path);
  const index = (indexFolder === undefined ? [folder, dirname(folder)] : [indexFolder])
    .map((candidate) => resolve(candidate, 'index.html'))
    .find((path) => isPending(path) || isOwnPage(path));
  return index && urlOf(relative(folder, index).split(sep));
}

/** They continue the line below a page's title. */
export function renderPageLinks({ indexUrl, summaryUrl }: PageLinks): Content {
  return [
    summaryUrl !== undefined && html` · <a href="${summaryUrl}">suite summary</a>`,
    indexUrl !== undefined && html` · <a href="${indexUrl}">all reports</a>`,
  ];
}

/**
 * Returns the relative URL of crosscore's root, for a page beside the checkout or in the project that installed the package.
 * From anywhere else, the way there would spell out the user's folders.
 */
export function sourceRootFor(page: string, root: string = PROJECT): string | undefined {
  const [project] = root.split(`${sep}node_modules${sep}`);
  const folder = dirname(resolve(page));
  if (pathWithin(project === root ? dirname(root) : project, folder) === null) return undefined;
  return urlOf(relative(folder, root).split(sep)) || '.';
}

/** @param file - as a result file names it. A user's file has no folder there, so it gets no link. */
export function sourceLink(file: string, sourceRoot: string | undefined): Html {
  const parts = file.split('/');
  const isOwn = parts.length > 1 && !parts.includes('..') && existsSync(join(PROJECT, file));
  const name = html`<code>${file}</code>`;
  return sourceRoot !== undefined && isOwn ? html`<a href="${sourceRoot}/${urlOf(parts)}">${name}</a>` : name;
}

/** A page stands beside its result file. */
export function resultLink(fileName: string): Html {
  return html`<a href="./${urlOf([fileName])}"><code class="hash">${fileName}</code></a>`;
}

function urlOf(parts: readonly string[]): string {
  return parts.map((part) => encodeURIComponent(part.toWellFormed())).join('/');
}
