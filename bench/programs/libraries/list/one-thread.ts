import { type Lists, load } from './lists.ts';

export default async function map({ module, list, count }: Lists, take: (results: number[]) => void): Promise<void> {
  const compute = await load(module);
  for (let i = 0; i < count; i++) take(list.map((item) => compute(item)));
}
