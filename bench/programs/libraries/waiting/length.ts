export const LENGTH = import.meta.url;
export const THREADS = 2;
export const IN_FLIGHT = 16;

export default function length(value: ArrayLike<unknown>): number {
  return value.length;
}
