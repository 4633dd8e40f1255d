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

/** A digit makes a step of that thread, with Shift it lets the thread run. */
export function listenToKeys(actions: ThreadActions & ToolActions, data: PlayData): void {
  addEventListener('keydown', (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const key = event.key.toLowerCase(); // also with Caps Lock
    const digit = /^(?:Digit|Numpad)([0-7])$/.exec(event.code);
    const list = event.target instanceof HTMLSelectElement ? event.target : null;
    if (digit) {
      list?.blur(); // arrows would choose another program
      actions[event.shiftKey ? 'run' : 'step'](Number(digit[1]));
    } else if (!list && Object.hasOwn(TOOLS, key) && isOffered(TOOLS[key], data)) actions[TOOLS[key]]();
    else return;
    event.preventDefault();
  });
}
