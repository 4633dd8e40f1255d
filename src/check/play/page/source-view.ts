/** The functions that the threads run through, with the line of each thread. */
import type { Site } from '../../explore/thread-code.ts';
import type { Session } from '../session.ts';
import type { SourceFile } from './data.ts';
import { element } from './element.ts';
import { placeOf } from './place.ts';
import { siteOf } from './threads-view.ts';

interface Line {
  readonly root: HTMLElement;
  readonly threads: HTMLElement;
  readonly code: HTMLElement;
  readonly text: string;
}

export class SourceView {
  readonly root = element('section', { class: 'source', 'aria-label': 'Source', tabindex: 0 });
  readonly #lines = new Map<string, Line>();
  /** The lines that show a thread. */
  #marked: Line[] = [];
  #shown: HTMLElement | null = null;

  /** Functions that the program does not call are left out. */
  constructor(files: readonly SourceFile[], { codes }: Session['game']) {
    const sites = codes.flatMap((code) => code.sites);
    this.root.style.setProperty('--threads', String(codes.length));
    const called = new Set(sites.flatMap(({ functions }) => functions));
    const used = new Set(sites.flatMap(({ path, calls }) => [path, ...calls.map((call) => placeOf(call).path)]));
    for (const { path, functions } of files) {
      if (!used.has(path)) continue;
      const shown = functions.filter(({ name }) => called.has(name));
      const blocks = shown.map(({ lines }) =>
        element(
          'div',
          {},
          lines.map(({ number, text }) => this.#line(path, number, text)),
        ),
      );
      this.root.append(element('h2', {}, path), element('pre', {}, blocks));
    }
  }

  #line(path: string, number: number, text: string): HTMLElement {
    const threads = element('b');
    const code = element('span', {}, text);
    const root = element('div', { class: 'line' }, threads, element('i', {}, String(number)), code);
    this.#lines.set(`${path}:${number}`, { root, threads, code, text });
    return root;
  }

  /** @param last the thread that has made the last step. */
  update(session: Session, last: number | undefined): void {
    for (const { root, threads, code, text } of this.#marked) {
      delete root.dataset.thread;
      delete root.dataset.calls;
      threads.textContent = '';
      code.textContent = text;
    }
    this.#marked = [];
    const here = new Map<Line, { readonly site: Site; readonly threads: number[] }>();
    for (const thread of session.game.codes.keys()) {
      const site = siteOf(session, thread);
      if (!site) continue;
      for (const { path, line } of site.calls.map(placeOf)) this.#markCall(`${path}:${line}`, thread);
      const line = this.#lines.get(`${site.path}:${site.line}`);
      if (!line) continue;
      const known = here.get(line);
      if (known) known.threads.push(thread);
      else here.set(line, { site, threads: [thread] });
    }
    for (const [line, { site, threads }] of here) this.#mark(line, site, threads);
    const [shown] = [...here].find(([, { threads }]) => last !== undefined && threads.includes(last)) ?? [];
    this.#shown = shown?.root ?? this.#shown;
  }

  #markCall(position: string, thread: number): void {
    const line = this.#lines.get(position);
    if (!line) return;
    line.root.dataset.calls = 'true';
    line.threads.textContent += ` ${thread}`;
    this.#marked.push(line);
  }

  #mark(line: Line, site: Site, threads: readonly number[]): void {
    const { root, code, text } = line;
    this.#marked.push(line);
    root.dataset.thread = threads.length === 1 ? String(threads[0]) : 'several';
    line.threads.textContent = `${threads.join(' ')} ${line.threads.textContent}`;
    const from = site.column - 1;
    const end = from + site.text.length;
    if (text.slice(from, end) !== site.text) return; // the access continues on the next line
    code.replaceChildren(text.slice(0, from), element('mark', {}, site.text), text.slice(end));
  }

  /** Scrolls to the last step's line: no further than needed, and never the page. */
  arrange(): void {
    const { root } = this;
    if (!this.#shown) return;
    const { offsetTop, offsetHeight } = this.#shown;
    const margin = 3 * offsetHeight;
    const [least, most] = [offsetTop + margin - root.clientHeight, offsetTop - margin];
    root.scrollTop = Math.min(Math.max(root.scrollTop, least), Math.max(0, most));
  }
}
