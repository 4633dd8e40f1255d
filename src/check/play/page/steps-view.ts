/** The space-time diagram: a lane for each thread, and a row for each step, which leads back to it. */

import { counted } from '../../../io/counted.ts';
import type { TraceStep } from '../../explore/exploration.ts';
import { callText, returnText, stepText } from '../../explore/step-text.ts';
import type { Session } from '../session.ts';
import { arrowPaths } from './arrows.ts';
import { element, setText } from './element.ts';

export class StepsView {
  readonly root: HTMLElement;
  readonly #count = element('span');
  readonly #list = element('ol');
  readonly #goTo: (step: number) => void;
  #path: readonly number[] = [];
  #steps: readonly TraceStep[] = [];

  constructor(threads: number, goTo: (step: number) => void) {
    this.#goTo = goTo;
    this.#list.style.setProperty('--threads', String(threads));
    const about = 'A preemption is a switch away from a thread that could have continued, or its crash.';
    const note = element('p', { class: 'note' }, about);
    this.root = element('section', { class: 'steps' }, element('h2', {}, 'Steps', this.#count), this.#list, note);
    new ResizeObserver(() => this.arrange()).observe(this.root); // other lines may wrap
  }

  update({ path, steps, ahead, preemptions, faults }: Session): void {
    const made = `${counted(steps.length, 'step')}, ${counted(preemptions, 'preemption')}`;
    setText(this.#count, ahead > 0 ? `${made}, ${ahead} ahead` : made);
    let same = 0;
    while (same < path.length && path[same] === this.#path[same]) same++;
    const rows = this.#list.querySelectorAll('li');
    for (const row of [...rows].slice(same)) row.remove();
    this.#list.append(...steps.slice(same).map((step, index) => this.#row(step, same + index)));
    this.#path = path;
    this.#steps = steps;
    const wrong = new Set(faults.map((fault) => fault.steps - 1));
    for (const [index, row] of [...this.#list.querySelectorAll('li')].entries()) {
      row.dataset.wrong = String(wrong.has(index));
      row.ariaCurrent = index === steps.length - 1 ? 'step' : null;
    }
  }

  #row(step: TraceStep, index: number): HTMLElement {
    const { thread, begins, returned } = step;
    const text = element('span', {}, element('i'), stepText(step));
    const results = returned.map((done) => element('small', {}, returnText(done, step)));
    const go = element(
      'button',
      { title: `To step ${index + 1}`, click: () => this.#goTo(index + 1) },
      begins && element('small', {}, `${callText(begins)} begins`),
      text,
      results,
    );
    return element('li', { 'data-thread': thread }, go);
  }

  /** What needs the browser's layout: the arrows, and the last step in view. */
  arrange(): void {
    const list = this.#list;
    list.querySelector('svg')?.remove();
    const dots = [...list.querySelectorAll('i')];
    if (dots.length === 0 || !list.isConnected) return;
    const height = list.scrollHeight;
    list.append(arrowPaths(this.#steps, dots, height));
    list.scrollTop = height;
  }
}
