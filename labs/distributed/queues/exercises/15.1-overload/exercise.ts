import { caseStage, createRandom, defineExercise, pass, type Stage } from 'crosscore/exercise';
import { checkQueue, QUEUES, type QueueName } from './queue-checks.ts';
import { checkBackoff, checkBudget } from './retry-checks.ts';
import { CAPACITY_BYTES, JOBS_PER_S, retryOptions, simulate } from './service.ts';
import type program from './solution.ts';

type Program = typeof program;

/** More than 2¹⁴ jobs wait at once, which exposes a hidden limit. */
const FLOOD_JOBS = 17_000;

/** A minute without retries or a stall, measured in the second half. */
function underLoad(program: Program, name: QueueName, load: number) {
  const scenario = { load, stallMs: 0, endMs: 60_000, fromMs: 30_000 };
  return simulate(program[name](CAPACITY_BYTES), null, scenario, createRandom(1));
}

function queueStage(name: QueueName, property: string): Stage<Program> {
  return caseStage({
    name,
    property,
    sizes: [4, 12, 60, 1000],
    check: (program, trial) => checkQueue(program, name, trial),
  });
}

export default defineExercise<Program>({
  id: '15.1',
  title: 'Four ways to be overloaded',
  task: 'Write queues that grow, reject, shed and apply backpressure, and a retry policy that cannot cause a retry storm.',
  minutes: 75,
  writes: 'program',
  stages: [
    queueStage('unbounded', 'Every job is accepted, and served in FIFO order.'),
    queueStage('rejecting', 'A job is rejected if it does not fit, and no accepted job is lost.'),
    queueStage('shedding', 'The oldest jobs make room for new ones, and no expired job is served.'),
    queueStage('blocking', 'Producers wait for room in FIFO order, and no job is lost.'),
    caseStage({
      name: 'long runs',
      property: 'Each queue still follows its policy after thousands of jobs.',
      sizes: [9000],
      seeds: 1,
      check(program, trial) {
        for (const name of QUEUES) {
          const failed =
            checkQueue(program, name, trial) ?? checkQueue(program, name, { ...trial, size: FLOOD_JOBS }, true);
          if (failed) return { ...failed, sentence: `In the ${name} queue: ${failed.sentence}` };
        }
        return null;
      },
    }),
    caseStage({
      name: 'backoff',
      property: 'Delays grow exponentially up to a cap, have jitter, and end after maxAttempts.',
      sizes: [1, 1000],
      seeds: { quick: 12, default: 20, thorough: 200 },
      check: (program, trial) => checkBackoff((options) => program.retryPolicy(options), trial),
    }),
    caseStage({
      name: 'retry storm',
      property: 'After a stall, a server with spare capacity recovers, even behind an unbounded queue.',
      seeds: 4,
      check(program, { random }) {
        const [load, stallMs] = [(50 + random.below(21)) / 100, 3000 + 100 * random.below(11)];
        const scenario = { load, stallMs, endMs: stallMs + 60_000, fromMs: stallMs + 50_000 };
        const found = simulate(program.unbounded(), program.retryPolicy(retryOptions(random)), scenario, random);
        const { requestsPerS, attemptsPerS, goodputPerS } = found;
        if (goodputPerS >= 0.9 * requestsPerS) return null;
        return `Retry storm: the server stalled for ${stallMs / 1000} s, and a minute later the goodput is still ${goodputPerS} requests/s. It can complete ${JOBS_PER_S} jobs/s, but retries turn ${requestsPerS} requests/s into ${attemptsPerS} attempts/s, which time out in the queue.`;
      },
    }),
    caseStage({
      name: 'retry budget',
      property: 'Retries stay within the budget in every stretch of a run, and the budget is used.',
      sizes: [20, 200, 3000],
      seeds: 40,
      check: (program, trial) => checkBudget((options) => program.retryPolicy(options), trial),
    }),
    caseStage({
      name: '150 % load',
      property: 'Under lasting overload, each bounded queue keeps the goodput at 90 % of the capacity or more.',
      seeds: 1,
      check(program) {
        const costs: Record<string, number> = {};
        for (const name of QUEUES) {
          const { goodputPerS, maxWaitMs } = underLoad(program, name, 1.5);
          if (name !== 'unbounded' && goodputPerS < 0.9 * JOBS_PER_S)
            return `With the ${name} queue, the goodput is only ${Math.round(goodputPerS)} of ${JOBS_PER_S} requests/s.`;
          costs[`requests/s in time, ${name}`] = goodputPerS;
          costs[`ms of longest wait, ${name}`] = maxWaitMs;
        }
        return pass(costs);
      },
    }),
  ],
  parts: [['unbounded'], ['rejecting'], ['shedding'], ['blocking'], ['backoff', 'retry storm', 'retry budget']],
  hints: [
    'Each queue is a list of jobs and a count of their bytes, kept in variables of the function that creates it. Since sizes differ, one job can displace several, and one take can make room for several. Backoff only delays retries; to end a storm, there must be fewer of them.',
    'Blocking: keep the blocked jobs in a second list, and let every new job pass through it, so that none can overtake. Retries: a token bucket enforces the budget over every stretch. It starts full, each new request adds a fraction of a token, each retry takes a whole one, and it never holds more than burst.',
    'Blocking: after each offer and each take, move jobs from the front of the blocked list into the queue and accept them, while the first one fits. onRequest: tokens = Math.min(burst, tokens + 1 / requestsPerRetry). onFailure: return null if attempts >= maxAttempts or tokens < 1; otherwise take a token and return random() times the ceiling.',
  ],
  mistakes: [
    {
      name: 'rejects only when completely full',
      replace: [['job.bytes > freeBytes', 'freeBytes <= 0']],
      stage: 'rejecting',
      says: 'B are free',
    },
    {
      name: 'drops at most one job',
      replace: [['while (usedBytes >', 'if (usedBytes >']],
      stage: 'shedding',
      says: 'had to be dropped',
    },
    {
      name: 'serves expired jobs',
      replace: [['while (jobs.length > 0 && jobs[0].deadlineMs', 'if (jobs.length > 0 && jobs[0].deadlineMs']],
      stage: 'shedding',
      says: 'its deadline passed',
    },
    {
      name: 'wakes one producer per take',
      replace: [['while (blocked.length', 'if (blocked.length']],
      stage: 'blocking',
      says: 'is still blocked',
    },
    {
      name: 'small jobs overtake',
      replace: [['blocked.push(job);', 'if (job.bytes <= roomBytes) blocked.unshift(job);\nelse $&']],
      stage: 'blocking',
      says: 'could starve',
    },
    { name: 'no jitter', replace: [['random() * Math.min', 'Math.min']], stage: 'backoff', says: 'Thundering herd' },
    {
      name: 'backoff without a budget',
      replace: [[' || tokens < requestsPerRetry', '']],
      stage: 'retry storm',
      says: 'the goodput is still 0',
    },
    {
      name: 'saves up the budget without a limit',
      replace: [['Math.min(tokens + 1, maxTokens)', 'tokens + 1']],
      stage: 'retry budget',
      says: 'during a stretch',
    },
  ],
  chart: {
    title: 'How many requests are completed in time with the rejecting queue?',
    x: { label: 'offered load', values: [0.5, 0.75, 0.9, 1.1, 1.25, 1.5] },
    y: { label: 'requests/s' },
    law: { text: 'the smaller of offered load and capacity', at: (load) => JOBS_PER_S * Math.min(load, 1) },
    measure: ({ program }, load) => underLoad(program, 'rejecting', load).goodputPerS,
    beside: {
      label: 'yours, unbounded',
      measure: ({ program }, load) => underLoad(program, 'unbounded', load).goodputPerS,
    },
  },
});
