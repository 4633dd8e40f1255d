/** Reads the files that have a student's written answers: that of the course's page, and that of `exercise predict`. */
import { answersIn } from '../predict/answers.ts';
import { labPrediction, stateIn, type Written, type WrittenAnswer, writtenIn } from '../written-answers.ts';

/** Course platforms put the student before a file's name, and they and browsers number its copies. */
const PAGE_STATE = /(?:^|_)page(?: ?\(\d+\)|[- ]\d+)?\.json$/i;
const PREDICTIONS = /(?:^|_)predictions(?: ?\(\d+\)|[- ]\d+)?\.ndjson$/i;

export function isWrittenFile(name: string): boolean {
  return PAGE_STATE.test(name) || PREDICTIONS.test(name);
}

/** Returns `null` if the file is damaged. */
export function readWritten(name: string, text: string): Written | null {
  if (PREDICTIONS.test(name)) return readPredictions(text);
  const state = stateIn(text);
  return state && writtenIn(state);
}

/** The last answer to a question counts, as it does for the student. */
function readPredictions(text: string): Written {
  const readable = answersIn(text);
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const latest = new Map<string, WrittenAnswer>();
  for (const { lab, question, part, answer } of readable)
    latest.set(JSON.stringify([lab, question, part]), { ...labPrediction(`lab/${lab}`, question, part), answer });
  const answers = [...latest.values()].filter(({ answer }) => answer.trim() !== '');
  return { name: '', answers, isIncomplete: readable.length < lines.length };
}
