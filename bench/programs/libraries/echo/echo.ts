export const ECHO = import.meta.url;
export const IN_FLIGHT = 100;

export default function echo(value: unknown): unknown {
  return value;
}
