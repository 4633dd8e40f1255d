/** Programs for counters: all threads add, and the last one to finish must read the sum. */
import { counted } from '../../../io/counted.ts';
import { call, incrementData, openedLate, type Program, type ProgramThread, violate } from './program.ts';

function additions(threads: number, each: number): Program {
  const thread: ProgramThread = {
    async run(object) {
      for (let added = 0; added < each; added++) await call(object, 'add', [1]);
      if (incrementData(0) < threads - 1) return;
      const total = Number(await call(object, 'read'));
      if (total !== threads * each) violate(`After ${threads * each} additions of 1, read() returns ${total}.`);
    },
  };
  return {
    name: `${threads} threads × ${counted(each, 'addition')}`,
    isQuick: threads === 2,
    threads: Array<ProgramThread>(threads).fill(thread),
  };
}

export function counterPrograms(): Program[] {
  return [additions(2, 1), additions(2, 2), additions(3, 1), openedLate(additions(2, 1))];
}
