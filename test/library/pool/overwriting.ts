/** Functions whose results differ from their arguments, or that overwrite them. */
export default (value: number): number => -value;

export function overwrite({ numbers }: { numbers: Int32Array }): number {
  const last = numbers[numbers.length - 1];
  numbers.fill(0);
  return last;
}

export function add(from: number, to: number, { list }: { list: number[] }): number {
  return list.slice(from, to).reduce((sum, value) => sum + value, 0);
}
