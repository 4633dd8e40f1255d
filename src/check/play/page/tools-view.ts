/** The buttons that concern the whole execution. */
import type { Session } from '../session.ts';
import type { PlayData } from './data.ts';
import { element, enable } from './element.ts';

export interface ToolActions {
  back(): void;
  forward(): void;
  restart(): void;
  askOutlook(): void;
  showShortest(): void;
  claimHolds(): void;
  showAnswer(): void;
  copyLink(): void;
}

export function isOffered(action: keyof ToolActions, { exercise, isEmbedded, onlySteps }: PlayData): boolean {
  if (action === 'askOutlook' || action === 'showShortest') return !onlySteps && (exercise?.showsSolutions ?? true);
  if (action === 'claimHolds' || action === 'showAnswer') return exercise !== undefined;
  return action !== 'copyLink' || !isEmbedded;
}

export class ToolsView {
  readonly root: HTMLElement;
  readonly #back: HTMLButtonElement;
  readonly #forward: HTMLButtonElement;
  readonly #restart: HTMLButtonElement;
  readonly #answer: HTMLButtonElement;
  readonly #search: HTMLButtonElement;

  constructor(actions: ToolActions, data: PlayData) {
    const tool = (text: string, title: string, action: keyof ToolActions): HTMLButtonElement =>
      element('button', isOffered(action, data) ? { title, click: () => actions[action]() } : { hidden: true }, text);
    this.#back = tool('← Back', 'One step back (←)', 'back');
    this.#forward = tool('Forward →', 'The next step again (→)', 'forward');
    this.#restart = tool('Start again', 'Before the first step (Home)', 'restart');
    this.#search = tool('', '', 'showShortest');
    this.#answer = tool('My answer', 'Your best answer for this program', 'showAnswer');
    this.root = element(
      'div',
      { class: 'tools' },
      element('span', {}, this.#back, this.#forward, this.#restart),
      element(
        'span',
        {},
        tool('Can it still go wrong?', 'Searches everything that can follow (W)', 'askOutlook'),
        this.#search,
        tool('It holds', 'Answer that no schedule breaks it (H)', 'claimHolds'),
        this.#answer,
        tool('Copy link', 'The address has the steps made so far', 'copyLink'),
      ),
    );
  }

  update({ steps, ahead, game }: Session, isSolved: boolean): void {
    [this.#search.textContent, this.#search.title] = game.isCorrect
      ? ['Check every order', 'Searches all interleavings from the beginning (B)']
      : ['Shortest way to break it', 'Fewest preemptions, then fewest steps (B)'];
    enable(this.#answer, isSolved);
    enable(this.#back, steps.length > 0);
    enable(this.#restart, steps.length > 0);
    enable(this.#forward, ahead > 0);
  }
}
