import { type Numbers, waves } from './wave.ts';

export default async function map({ numbers, count }: Numbers, take: (results: Float64Array) => void): Promise<void> {
  for (let i = 0; i < count; i++) take(waves(numbers, new Float64Array(numbers.length)));
}
