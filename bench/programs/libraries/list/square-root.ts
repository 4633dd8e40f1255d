/** Takes a few nanoseconds: far less than sending the number to another thread. */
export default function squareRoot(number: number): number {
  return Math.sqrt(number);
}
