import { table } from '../../io/table.ts';
import { operationText } from '../linearizable/finding.ts';
import type { History } from '../linearizable/history.ts';

/** Number of operations to show before the first and after the last faulty one. */
const AROUND = 5;
/** In a longer window, only operations near faulty ones are shown. */
const MOST_LINES = 40;

/**
 * The part of a history around the faulty operations, in the order of calls. Each line shows the times of call and
 * return, in microseconds from the start of the window, and the operation. Faulty operations are marked with `>`.
 */
export function historyWindow(history: History, culprits: readonly number[]): string[] {
  const order = [...history.keys()].sort((a, b) => history[a].calledAt - history[b].calledAt);
  const places = culprits.map((culprit) => order.indexOf(culprit));
  const from = Math.max(0, Math.min(...places) - AROUND);
  const shown = order.slice(from, Math.max(...places) + AROUND + 1);
  if (culprits.length === 0 || shown.length === 0) return [];
  const began = history[shown[0]].calledAt;
  const lines = shown.map((i) => {
    const { calledAt, returnedAt, result } = history[i];
    const end = result === undefined ? '…' : micros(returnedAt - began);
    const mark = culprits.includes(i) ? '>' : ' ';
    return [`${mark} ${micros(calledAt - began)} – ${end}`, operationText(history[i])];
  });
  const texts = table(lines, { align: 'left' });
  // In a long window, show only faulty operations and their neighbours.
  const isNear = (nth: number) => places.some((place) => Math.abs(place - from - nth) <= AROUND);
  const isShort = texts.length <= MOST_LINES;
  return ['  µs', ...texts.flatMap((text, nth) => (isShort || isNear(nth) ? [text] : isNear(nth - 1) ? ['  …'] : []))];
}

function micros(ns: number): string {
  return (ns / 1000).toFixed(3);
}
