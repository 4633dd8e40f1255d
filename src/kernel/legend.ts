/** Names of a structure's words and of their values, from its descriptor. */
import type { Fixed, Legend, Words } from '../contract.ts';

export interface Described {
  /** The words after `init`. */
  readonly initial: Words;
  /** The descriptor's `layout`. */
  readonly names: Readonly<Record<string, number>>;
  readonly legend?: Legend | undefined;
}

/** `TAIL`, `node 1 STATE`, or `SLOTS+3`: relative to the nearest named word before it. Null: there is none. */
export function wordText(described: Described, at: number): string | null {
  const { text, distance } = placeOf(described, at) ?? {};
  return text === undefined ? null : distance === 0 ? text : `${text}+${distance}`;
}

/** What a word holds: `HELD`, `node 1`, `2 + WRITING`, or the number itself. */
export function valueText(described: Described, at: number, value: number): string {
  const { legend } = described;
  const { name, distance } = placeOf(described, at) ?? {};
  if (!legend || name === undefined || distance !== 0) return String(value);
  const values = legend.values?.[name] ?? {};
  if (legend.pointers?.includes(name)) return pointerText(described, values, value);
  return keyOf(values, value) ?? bitsText(legend.bits?.[name] ?? {}, value);
}

interface Place {
  /** As in `layout`, or in the record. */
  readonly name: string;
  readonly text: string;
  /** From this word. */
  readonly distance: number;
}

/** The nearest named word at or before `at`. */
function placeOf({ initial, names, legend }: Described, at: number): Place | null {
  const places: Place[] = [];
  for (const [record, { at: start, length, count, words }] of Object.entries(legend?.records ?? {})) {
    const number = Math.floor((at - fixed(start, initial)) / fixed(length, initial));
    if (number < 0 || number >= fixed(count ?? initial.length, initial)) continue;
    const offset = at - fixed(start, initial) - number * fixed(length, initial);
    for (const [name, word] of Object.entries(words ?? {}))
      places.push({ name, text: `${record} ${number} ${name}`, distance: offset - word });
    places.push({ name: record, text: `${record} ${number}`, distance: offset });
  }
  for (const [name, word] of Object.entries(names)) places.push({ name, text: name, distance: at - word });
  return places
    .filter(({ distance }) => distance >= 0)
    .reduce<Place | null>((best, place) => (best && best.distance <= place.distance ? best : place), null);
}

function pointerText(described: Described, values: Readonly<Record<string, number>>, value: number): string {
  const { initial, legend } = described;
  const records = Object.entries(legend?.records ?? {});
  const numbered = records.find(([, { numberBits }]) => numberBits !== undefined);
  if (numbered) {
    const bits = fixed(numbered[1].numberBits ?? 0, initial);
    const number = value & ((1 << bits) - 1);
    return `${keyOf(values, number) ?? `${numbered[0]} ${number}`} #${value >>> bits}`;
  }
  const name = keyOf(values, value);
  if (name !== undefined) return name;
  for (const [record, { at, length, count }] of records) {
    const number = (value - fixed(at, initial)) / fixed(length, initial);
    if (Number.isInteger(number) && number >= 0 && number < fixed(count ?? initial.length, initial))
      return `${record} ${number}`;
  }
  return wordText(described, value) ?? String(value);
}

/** `2 + WRITING`. */
function bitsText(bits: Readonly<Record<string, number>>, value: number): string {
  const set = Object.keys(bits).filter((name) => (value & bits[name]) !== 0);
  const rest = set.reduce((left, name) => left & ~bits[name], value);
  return [...(rest === 0 && set.length > 0 ? [] : [rest]), ...set].join(' + ');
}

function keyOf(values: Readonly<Record<string, number>>, value: number): string | undefined {
  return Object.keys(values).find((name) => values[name] === value);
}

function fixed(value: Fixed, words: Words): number {
  return typeof value === 'function' ? value(words) : value;
}

/** What is wrong with a descriptor's legend; null: nothing. */
export function legendError(layout: Readonly<Record<string, number>>, legend: Legend): string | null {
  const { records = {}, values = {}, bits = {}, pointers = [] } = legend;
  const known = Object.entries(records).flatMap(([record, { words }]) => [record, ...Object.keys(words ?? {})]);
  for (const word of [...Object.keys(values), ...Object.keys(bits), ...pointers])
    if (!(word in layout || known.includes(word)))
      return `expected legend to name words of layout or of a record, found '${word}': correct it.`;
  for (const [word, names] of Object.entries({ ...values, ...bits }))
    if (new Set(Object.values(names)).size < Object.keys(names).length)
      return `expected one name for each value of ${word}, found ${JSON.stringify(names)}: remove one.`;
  return null;
}
