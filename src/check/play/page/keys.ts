import { EVENT_LETTERS } from '../event-letters.ts';
import type { PlayData } from './data.ts';
import type { ThreadActions } from './threads-view.ts';
import { isOffered, type ToolActions } from './tools-view.ts';

const TOOLS: Readonly<Record<string, keyof ToolActions>> = {
  arrowleft: 'back',
  arrowright: 'forward',
  home: 'restart',
  w: 'askOutlook',
  b: 'showShortest',
  h: 'claimHolds',
};

/** A digit makes a step of that thread, with Shift it lets the thread run. After an event's letter, it causes that event. */
export function listenToKeys(actions: ThreadActions & ToolActions, data: PlayData): void {
  let previousKey = '';
  addEventListener('keydown', (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const key = event.key.toLowerCase(); // also with Caps Lock
    const digit = /^(?:Digit|Numpad)([0-7])$/.exec(event.code);
    const list = event.target instanceof HTMLSelectElement ? event.target : null;
    const letter = Object.hasOwn(EVENT_LETTERS, previousKey) ? previousKey : '';
    previousKey = key;
    if (digit) {
      list?.blur(); // arrows would choose another program
      const thread = Number(digit[1]);
      if (event.shiftKey) actions.run(thread);
      else actions.step(EVENT_LETTERS[letter] + thread);
    } else if (!list && Object.hasOwn(TOOLS, key) && isOffered(TOOLS[key], data)) actions[TOOLS[key]]();
    else return;
    event.preventDefault();
  });
}
