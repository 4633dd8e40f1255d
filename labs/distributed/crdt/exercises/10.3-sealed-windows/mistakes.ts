/** Typical mistakes, as changes of the solution. */
import type { defineExercise } from 'crosscore/exercise';

export const MISTAKES: NonNullable<Parameters<typeof defineExercise>[0]['mistakes']> = [
  {
    name: 'keeps the order of arrival',
    replace: [['.sort(byEventOrder)', '']],
    stage: 'in order',
    says: 'In event order its amounts are',
  },
  {
    name: 'trusts a seal without counting',
    replace: [[' || open.events.size < expected', '']],
    stage: 'reordering',
    says: 'had arrived',
  },
  {
    name: 'checks for completeness only at a seal',
    replace: [['if (open.seals.size <', "if (message.type === 'event' || open.seals.size <"]],
    stage: 'reordering',
    says: 'did not emit it',
  },
  {
    name: 'counts a duplicate as another event',
    replace: [['open.events.set(', 'open.events.set(open.events.size + ']],
    stage: 'duplicates',
    says: 'The consumer emitted window 0',
  },
  {
    name: 'forgets that it has emitted a window',
    replace: [["state.windows.set(window, 'emitted');", 'state.windows.delete(window);']],
    stage: 'duplicates',
    says: 'for the second time',
  },
  {
    name: 'moves the watermark past an open window',
    replace: [["state.windows.set(window, 'emitted');", '$& state.watermark = window;']],
    stage: 'many windows',
    says: 'did not emit it',
  },
  {
    name: 'remembers every window',
    replace: [['state.windows.delete(state.watermark++)', 'state.watermark++']],
    stage: 'long stream',
    says: 'characters of state',
  },
];
