import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { open, ring } from '../../../../src/library/index.ts';

export default async function ask(count: number, take: (answer: number) => void): Promise<void> {
  const [questions, answers] = [ring(), ring()];
  new Worker(new URL(import.meta.url), { workerData: { questions, answers } });
  for (let i = 0; i < count; i++) {
    questions.push(i);
    take((await answers.popAsync())!);
  }
  questions.close();
}

if (!isMainThread) {
  const { questions, answers } = open(workerData);
  for (const number of questions) answers.push(2 * number);
}
