interface Data {
  readonly rows: readonly number[][];
}

export const echo = (_: number, __: number, data: unknown): unknown => data;
export const firstOfRow = (_: number, __: number, { rows }: Data, row: number): number => rows[row][0];

export function writeAt(from: number, _: number, { rows }: Data, writer: number): void {
  if (from === writer) rows[1][0] = -1;
}

export function writeAndThrow(from: number, to: number, data: Data, writer: number): void {
  writeAt(from, to, data, writer);
  if (from === writer) throw new Error('after the write');
}

export function append(_: number, __: number, { rows }: Data): void {
  rows[0].push(1);
}

export function writeBefore(from: number, _: number, { rows }: Data, writer: number): void {
  if (from === writer) rows[1][-1] = 1;
}

const MARK = Symbol('mark');

export const isMarked = (_: number, __: number, { rows }: Data): boolean => MARK in rows[1];

export function mark(from: number, _: number, { rows }: Data, writer: number): void {
  if (from === writer) Reflect.set(rows[1], MARK, true);
}
