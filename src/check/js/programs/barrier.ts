/** Programs for barriers: each thread writes before an episode, and afterwards reads what the others wrote. */
import { counted } from '../../../io/counted.ts';
import {
  call,
  openedLate,
  type Program,
  type ProgramThread,
  readData,
  startingSlowly,
  violate,
  writeData,
} from './program.ts';

function race(first: number, second: number): string {
  return `Threads ${first} and ${second} are on different sides of the barrier, but nothing orders their accesses: one has passed it without waiting for the other.`;
}

function episodes(threads: number, each: number): Program {
  const thread = (self: number): ProgramThread => ({
    async run(object) {
      for (let episode = 0; episode < each; episode++) {
        writeData(episode * threads + self, 1);
        await call(object, 'wait');
        for (let other = 0; other < threads; other++)
          if (other !== self && readData(episode * threads + other) === 0)
            violate(`Thread ${self} leaves episode ${episode + 1} of the barrier before thread ${other} has arrived.`);
      }
    },
  });
  return {
    name: `${threads} threads × ${counted(each, 'episode')}`,
    isQuick: threads === 2 || each === 1,
    threads: Array.from({ length: threads }, (_, self) => thread(self)),
    race,
  };
}

export function barrierPrograms(): Program[] {
  const sizes = [episodes(2, 1), episodes(2, 3), episodes(3, 1), episodes(3, 2)];
  return [...sizes, startingSlowly('thread', 0, episodes(2, 1)), openedLate(episodes(2, 2))];
}
