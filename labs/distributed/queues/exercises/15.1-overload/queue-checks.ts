/** Part 1: generated offers and takes. After each, the learner's queue must have done what its policy specifies. */
import { fail, type Generated, type Note } from 'crosscore/exercise';
import type program from './solution.ts';
import type { Job } from './solution.ts';

export const QUEUES = ['unbounded', 'rejecting', 'shedding', 'blocking'] as const;
export type QueueName = (typeof QUEUES)[number];

/** A job as the grader knows it: the learner's code gets a copy. */
interface Known extends Pick<Job, 'id' | 'bytes' | 'deadlineMs'> {
  /** The calls of its `accept` and `reject` so far. */
  readonly answers: string[];
  /** Where the policy has put it. */
  fate: 'blocked' | 'queued' | 'rejected' | 'dropped' | 'expired' | 'taken';
}

const SHOWN_CALLS = 12;
const MAX_CALLS = 20_000;

/**
 * `size` calls, with phases of overload and of idleness, and then takes until the queue is empty or has had `MAX_CALLS`.
 * In a flood, the first `size` calls are all offers.
 */
export function checkQueue(queues: typeof program, name: QueueName, { size, random }: Generated, isFlood = false) {
  const capacityBytes = 1 + random.below(Math.min(size, 200));
  const maxBytes = 1 + random.below(capacityBytes);
  const timeoutMs = 1 + random.below(Math.min(size, 50));
  const queue = queues[name](capacityBytes);
  if (typeof queue?.offer !== 'function' || typeof queue.take !== 'function')
    return fail('A queue must be an object with the functions offer and take.');
  const jobs: Known[] = [];
  const queued: Known[] = [];
  const blocked: Known[] = [];
  const notes: Note[] = [];
  let usedBytes = 0;
  let nowMs = 0;
  /** The jobs that the current call has answered or must answer. */
  const answered = new Set<Known>();

  const note = (node: string, text: string) => notes.push({ node, atMs: nowMs, step: notes.length, text });
  const fits = ({ bytes }: Known): boolean => name === 'unbounded' || usedBytes + bytes <= capacityBytes;
  const removeOldest = (fate: Known['fate']): Known | undefined => {
    const job = queued.shift();
    if (job) Object.assign(job, { fate });
    usedBytes -= job?.bytes ?? 0;
    return job;
  };
  const admit = (): void => {
    while (blocked.length > 0 && fits(blocked[0])) {
      const [job] = blocked.splice(0, 1);
      job.fate = 'queued';
      queued.push(job);
      usedBytes += job.bytes;
      answered.add(job);
    }
  };
  const offer = (): undefined => {
    const fields = { id: jobs.length + 1, bytes: 1 + random.below(maxBytes), deadlineMs: nowMs + timeoutMs };
    const job: Known = { ...fields, answers: [], fate: 'blocked' };
    jobs.push(job);
    const answer = (word: string) => (): void => {
      job.answers.push(word);
      answered.add(job);
      note('queue', `job ${job.id} ${word}`);
    };
    note(
      'producers',
      `offer job ${job.id}: ${job.bytes} B${name === 'shedding' ? `, deadline ${job.deadlineMs}` : ''}`,
    );
    queue.offer({ ...fields, accept: answer('accepted'), reject: answer('rejected') });
    answered.add(job);
    while (name === 'shedding' && !fits(job)) removeOldest('dropped');
    if (name === 'rejecting' && !fits(job)) job.fate = 'rejected';
    else blocked.push(job);
  };
  const take = (): string | undefined => {
    const at = note('server', 'take') - 1;
    const found = queue.take(nowMs) ?? undefined;
    const text = found === undefined ? 'nothing' : jobs[found.id - 1] ? `job ${found.id}` : `${found}, which is no job`;
    notes[at] = { ...notes[at], text: `take: ${text}` };
    while (name === 'shedding' && queued[0]?.deadlineMs < nowMs) removeOldest('expired');
    const expected = queued[0];
    if (expected ? found?.id !== expected.id : found !== undefined)
      return `take returned ${text}, but ${wrongTake(jobs[Number(found?.id) - 1], expected)}.`;
    removeOldest('taken');
  };

  let offerShare = 0.8;
  for (let call = 0, idleTakes = 0; idleTakes < 2 && call < MAX_CALLS; call++) {
    if (random.below(size < 100 ? 10 : 100) === 0) offerShare = [0.2, 0.5, 0.8, 1][random.below(4)];
    if (call >= size && queued.length === 0) idleTakes++;
    nowMs += random.below(20) === 0 ? random.below(2 * timeoutMs) : random.below(2);
    let wrong = call < size && (isFlood || random.next() < offerShare) ? offer() : take();
    admit();
    for (const job of answered) wrong ??= wrongAnswer(job, blocked[0], capacityBytes - usedBytes);
    answered.clear();
    if (wrong) {
      const capacity = name === 'unbounded' ? '' : ` The capacity is ${capacityBytes} B.`;
      const trace = { flights: [], notes: notes.slice(-SHOWN_CALLS) };
      return fail(wrong + capacity, { nodes: ['producers', 'queue', 'server'], trace, faults: [] });
    }
  }
  return null;
}

function wrongTake(found: Known | undefined, expected: Known | undefined): string {
  switch (found?.fate) {
    case 'dropped':
      return 'it had to be dropped to make room for a newer job';
    case 'expired':
      return `its deadline passed at ${found.deadlineMs} ms`;
    case 'taken':
      return 'it was taken before';
    case 'rejected':
    case 'blocked':
      return 'it was never accepted';
    default:
      return expected ? `job ${expected.id} is the oldest one in the queue` : 'the queue is empty';
  }
}

function wrongAnswer({ id, bytes, answers, fate }: Known, firstBlocked: Known | undefined, freeBytes: number) {
  const expected = fate === 'blocked' ? undefined : fate === 'rejected' ? 'rejected' : 'accepted';
  const [found] = answers;
  if (answers.length > 1) return `Job ${id} was ${answers.join(' and then ')}, but a producer gets exactly one answer.`;
  if (found === expected) return undefined;
  if (found === undefined) return `The producer of job ${id} is still blocked, but its job must be ${expected} now.`;
  if (found === 'rejected')
    return `Job ${id} was rejected, but it must ${expected ? 'be accepted' : 'wait, with its producer blocked'}.`;
  if (firstBlocked && firstBlocked.id < id)
    return `Job ${id} was accepted ahead of job ${firstBlocked.id}, whose producer blocked earlier and could starve.`;
  return `Job ${id} was accepted, but it needs ${bytes} B and only ${freeBytes} B are free.`;
}
