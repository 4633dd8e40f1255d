/** Renders Markdown for the page. A link leads to another document of the page, to a download, to the web, or is only text. */

import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { unescape as decodePercents } from 'node:querystring';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { classHighlighter, highlightCode } from '@lezer/highlight';
import { Marked, Renderer } from 'marked';
import { type Content, html, safeLink, trusted } from '../../../io/html/html.ts';
import { MAX_TEXT_BYTES } from '../../../io/limits.ts';
import { PROJECT, pathWithin } from '../../../io/paths.mjs';
import { readText, requireSize } from '../../../io/user-file.ts';
import { imageType } from '../../handed-out.ts';
import { withoutAnswers } from '../../without-answers.ts';
import type { PageDocument } from '../data.ts';
import { isListedFile, isSharedDocument, type LinkRules } from './linked-files.ts';

/** The page shows these files. Any other listed file becomes a download. */
const SHOWN = /\.(?:md|m?[jt]s)$/;

interface LinkedDocument {
  readonly path: string;
  /** A source file has this as its heading. */
  readonly title: string;
  readonly hasAnswers: boolean;
  /** The links of a listed file follow the rules of its handout. */
  readonly links?: Links;
}

interface Links {
  /** May give a link's target a route, or return the address from which it is downloaded. */
  follow(target: string): string | null;
  /** The path of the handout under which missing targets are recorded. */
  readonly handout: string;
}

export interface HandoutOptions extends LinkRules {
  /** Stands for the first block of commands that the page has controls for; further ones are left out. */
  readonly controls?: string;
}

const COMMENT = /<!--[\s\S]*?-->/g;
/** The start of an HTML image, up to its address, and then the rest of the tag. */
const IMAGE_TAG = /(<img\s(?:[^>]*?\s)?src\s*=\s*)(?:"([^"]*)"|'([^']*)'|([^\s>]+))([^>]*>)/gi;
const LINK_TAG = /<a\s(?:[^>]*?\s)?href\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+))/gi;

export class Handouts {
  /** By the path of a handout: the addresses of its links and images that the page lacks. */
  readonly omitted: Map<string, Set<string>> = new Map();
  /** By path: the route of each document of the page. */
  readonly #routes: Map<string, string>;
  /** Those that are in the page only because a handout links to them. */
  readonly #linked: LinkedDocument[] = [];

  constructor(routes: ReadonlyMap<string, string>) {
    this.#routes = new Map(routes);
  }

  /** Renders a handout, and adds the files that it links to. */
  handout(path: string, markdown: string, options: HandoutOptions): PageDocument {
    const { hasSolutions, controls } = options;
    const follow = (target: string): string | null => {
      if (this.#routes.has(target)) return null;
      if (isSharedDocument(target, options)) {
        const title = relative(PROJECT, target).replaceAll(sep, '/');
        this.#add(title, { path: target, title, hasAnswers: true });
      } else if (isListedFile(target, path, options)) {
        if (!SHOWN.test(target)) return dataAddress(target, 'application/octet-stream');
        const title = relative(dirname(path), target).replaceAll(sep, '/');
        const route = `${this.#routes.get(path)}/${encodeURIComponent(title)}`;
        this.#add(route, { path: target, title, hasAnswers: hasSolutions, links });
      }
      return null;
    };
    const links: Links = { follow, handout: path };
    return this.#rendered(path, hasSolutions ? markdown : withoutAnswers(markdown), links, controls);
  }

  /** Call it after all handouts. The links of the manual and the notes add no documents. */
  linkedDocuments(): PageDocument[] {
    const documents: PageDocument[] = [];
    // The list grows when one listed file links to another.
    for (const linked of this.#linked) documents.push(this.#linkedDocument(linked));
    return documents;
  }

  #linkedDocument({ path, title, hasAnswers, links }: LinkedDocument): PageDocument {
    const text = readText(path);
    if (!path.endsWith('.md')) {
      const route = this.#routes.get(path) as string;
      return { route, title, html: html`<h1>${title}</h1><pre tabindex="0"><code>${text}</code></pre>`.text };
    }
    const markdown = hasAnswers ? text : withoutAnswers(text);
    const isListed = pathWithin(join(PROJECT, 'labs'), path) !== null;
    return { ...this.#rendered(path, markdown, links ?? { follow: () => null, handout: path }), isListed };
  }

  #add(route: string, linked: LinkedDocument): void {
    this.#routes.set(linked.path, route);
    this.#linked.push(linked);
  }

  #rendered(path: string, markdown: string, { follow, handout }: Links, controls?: string): PageDocument {
    const routes = this.#routes;
    let title: string | undefined;
    let unexplained = controls;
    let tables = 0;
    const omit = (href: string): void => {
      this.omitted.set(handout, (this.omitted.get(handout) ?? new Set<string>()).add(href));
    };
    const embed = (href: string): string | null => {
      const address = imageAddress(href, dirname(path));
      if (address === null) omit(href);
      return address;
    };
    const marked = new Marked().use({
      renderer: {
        heading({ depth, text, tokens }) {
          title ??= text.replaceAll('`', '');
          const content = trusted(this.parser.parseInline(tokens));
          return html`<h${depth} data-anchor="${anchorOf(text)}">${content}</h${depth}>`.text;
        },
        link({ href, tokens }) {
          const content = trusted(this.parser.parseInline(tokens));
          if (safeLink(href)) return html`<a href="${href}" target="_blank" rel="noreferrer">${content}</a>`.text;
          const [file, anchor] = href.split('#');
          const target = file === '' ? path : resolve(dirname(path), decodePercents(file));
          const download = follow(target);
          if (download) return html`<a href="${download}" download="${basename(target)}">${content}</a>`.text;
          const route = routes.get(target);
          if (route === undefined) omit(href);
          return route ? html`<a href="#${route}${anchor && `@${anchor}`}">${content}</a>`.text : content.text;
        },
        image({ href, text }) {
          const address = embed(href);
          return address === null ? html`${text}`.text : html`<img src="${address}" alt="${text}">`.text;
        },
        // A comment may be a teacher's note, which students could read in the page's source.
        html({ text }) {
          const shown = text.replaceAll(COMMENT, '');
          for (const [, double, single, bare] of shown.matchAll(LINK_TAG)) {
            const href = double ?? single ?? bare;
            if (!safeLink(href) && !href.startsWith('#')) omit(href);
          }
          return shown.replaceAll(IMAGE_TAG, (_, start, double, single, bare, rest) => {
            const address = embed(double ?? single ?? bare);
            return address === null ? '' : `${start}"${address}"${rest}`;
          });
        },
        code({ text, lang }) {
          if (controls === undefined || !hasControls(text)) return renderCode(text, lang);
          const note = unexplained ?? '';
          unexplained = undefined;
          return note;
        },
        table(token) {
          const table = trusted(Renderer.prototype.table.call(this, token).replaceAll('<th></th>', '<td></td>'));
          return html`<div class="scroll" role="region" aria-label="Table ${++tables}" tabindex="0">${table}</div>`
            .text;
        },
      },
    });
    const body = marked.parse(markdown, { async: false });
    return { route: routes.get(path) as string, title: title ?? basename(dirname(path)), html: body };
  }
}

/** The style sheet shrinks a wide diagram, by its columns, before it lets it scroll. A slide also fits its rows. */
function renderCode(text: string, language: string | undefined): string {
  const lines = text.split('\n');
  const columns = Math.max(...lines.map(({ length }) => length));
  return html`<pre tabindex="0" style="--columns: ${columns}; --rows: ${lines.length}"><code>${language === 'ts' ? highlighted(text) : text}</code></pre>`
    .text;
}

/** With the classes that the editor uses. */
function highlighted(code: string): Content[] {
  const parts: Content[] = [];
  highlightCode(
    code,
    typescriptLanguage.parser.parse(code),
    classHighlighter,
    (text, classes) => parts.push(classes ? html`<span class="${classes}">${text}</span>` : text),
    () => parts.push('\n'),
  );
  return parts;
}

/** As GitHub names a heading. */
function anchorOf(heading: string): string {
  const words = heading.toLowerCase().replaceAll(/[^\p{L}\p{N} _-]/gu, '');
  return words.replaceAll(' ', '-');
}

/** Whether each line starts, grades or plays an exercise. */
function hasControls(commands: string): boolean {
  const command = /^npm run (?:exercise|play) -- \d[\d.]*(?: --(?:start|play|open|watch|hint))*\s*(?:#.*)?$/;
  return commands.split('\n').every((line) => command.test(line));
}

/** Returns the image as a data URL, or `null`. The manual's screenshots are left out: they would double the page's size. */
function imageAddress(href: string, folder: string): string | null {
  if (href.startsWith('data:image/')) return href;
  const path = resolve(folder, decodePercents(href));
  const type = imageType(path);
  const isScreenshot = type !== 'image/svg+xml' && pathWithin(join(PROJECT, 'docs'), path) !== null;
  if (!type || !existsSync(path) || isScreenshot) return null;
  return dataAddress(path, type);
}

function dataAddress(path: string, type: string): string {
  requireSize(path, MAX_TEXT_BYTES);
  return `data:${type};base64,${readFileSync(path, 'base64')}`;
}
