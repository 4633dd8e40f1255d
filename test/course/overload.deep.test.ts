/** The grader of exercise 15.1 accepts other designs, and rejects subtle bugs even with --quick. */
import { expect, test } from 'vitest';
import { type Variant, verdictOf } from './variants.ts';

const changed = (text: string, by: string): Variant => ({ replace: [[text, by]] });
const DELAY = 'random() * Math.min(maxMs, baseMs * 2 ** (attempts - 1))';

const policy = (state: string, onRequest: string, isSpent: string, spend: string): Variant => ({
  holes: {
    backoff: `
      const { maxAttempts, baseMs, maxMs, burst, requestsPerRetry: per } = options;
      ${state};
      return {
        onRequest() { ${onRequest}; },
        onFailure(attempts) {
          if (attempts === maxAttempts || ${isSpent}) return null;
          ${spend};
          const half = Math.min(baseMs << (attempts - 1), maxMs) / 2;
          return Math.floor(half + half * options.random());
        },
      };`,
  },
});

const LINKED_LIST = `
  return new (class {
    #head = null; #tail = null; #used = 0;
    offer(job) {
      if (this.#used + job.bytes > capacityBytes) return job.reject();
      job.accept();
      this.#used += job.bytes;
      if (this.#head) this.#tail.next = job; else this.#head = job;
      this.#tail = job;
    }
    take() {
      const job = this.#head;
      if (!job) return undefined;
      [this.#head, this.#used] = [job.next, this.#used - job.bytes];
      return job;
    }
  })();`;

const FILTERING = `
  let jobs = [];
  return {
    offer(job) {
      job.accept();
      while (jobs.reduce((sum, { bytes }) => sum + bytes, job.bytes) > capacityBytes) jobs.shift();
      jobs.push({ ...job });
    },
    take(nowMs) { jobs = jobs.filter((job) => job.deadlineMs >= nowMs); return jobs.shift(); },
  };`;

test.each<[string, Variant]>([
  ['a linked list and a filter', { holes: { rejects: LINKED_LIST, drops: FILTERING } }],
  ['fractions of tokens', policy('let left = burst', 'left = Math.min(burst, left + 1 / per)', 'left < 1', 'left--')],
  [
    'a token for every nth request',
    policy('let left = burst, n = 0', 'if (++n % per === 0 && left < burst) left++', 'left === 0', 'left--'),
  ],
  [
    'virtual scheduling',
    policy('let n = 0, due = 0', 'n++', 'due - n > (burst - 1) * per', 'due = Math.max(due, n) + per'),
  ],
  ['jitter of a quarter', changed('random() * Math.min', '(0.75 + random() / 4) * Math.min')],
])('passes: %s', async (_, variant) => {
  expect(await verdictOf('15.1', variant)).toBe('pass');
});

test.each<[string, Variant, string]>([
  ['a hidden limit', changed('take: () => jobs.shift()', 'take: () => jobs.splice(1024) && jobs.shift()'), 'long runs'],
  [
    'a limit on blocked producers',
    changed('blocked.push(job);', 'if (blocked.length === 16384) return job.reject();\n$&'),
    'it must wait',
  ],
  ['rejects an exact fit', changed('job.bytes > freeBytes', 'job.bytes >= freeBytes'), 'must be accepted'],
  ['rejects and accepts', changed('return job.reject()', 'job.reject()'), 'exactly one answer'],
  [
    'drops the newest job',
    changed('> capacityBytes) removeOldest()', '> capacityBytes) usedBytes -= jobs.pop().bytes'),
    'shedding',
  ],
  ['expires a job at its deadline', changed('deadlineMs < nowMs', 'deadlineMs <= nowMs'), 'oldest one'],
  ['leaks the bytes of expired jobs', changed('< nowMs) removeOldest()', '< nowMs) jobs.shift()'), 'shedding'],
  ['wakes the last producer first', changed('blocked.push(job)', 'blocked.splice(1, 0, job)'), 'blocking'],
  [
    'caps the delay after the jitter',
    changed(DELAY, 'Math.min(maxMs, random() * baseMs * 2 ** (attempts - 1))'),
    'herd',
  ],
  ['adds jitter above the cap', changed('random() * Math.min', '(0.5 + random()) * Math.min'), 'must be from 0'],
  ['stops doubling early', changed('2 ** (attempts - 1)', '2 ** Math.min(attempts - 1, 7)'), 'too little'],
  ['a cap of its own', changed('Math.min(maxMs, ', '$&60_000, '), 'too little'],
  ['linear backoff', changed('2 ** (attempts - 1)', 'attempts'), 'too little'],
  [
    'one jitter per client',
    {
      replace: [
        ['let tokens', 'const r = 0.5 + random() / 2; $&'],
        ['random() * M', 'r * M'],
      ],
    },
    'one client',
  ],
  [
    'the same jitter in all clients',
    {
      replace: [
        ['let tokens', 'let n = 0; $&'],
        ['random() * M', '((++n * 0.618) % 1) * M'],
      ],
    },
    '1000 clients',
  ],
  ['one attempt too many', changed('attempts >= maxAttempts', 'attempts > maxAttempts'), 'maxAttempts is'],
  [
    'giving up costs a token',
    changed(
      'if (attempts >= maxAttempts ||',
      'if (attempts >= maxAttempts) tokens = Math.max(0, tokens - requestsPerRetry);\n$&',
    ),
    'are left',
  ],
  [
    'a denied retry costs a token',
    policy('let left = burst', 'left = Math.min(burst, left + 1 / per)', '--left < 0', ''),
    'are left',
  ],
  [
    'a budget over all time',
    policy('let n = 0, used = 0', 'n++', 'used >= burst + n / per', 'used++'),
    'during a stretch',
  ],
  ['never refills', policy('let left = burst', '', 'left < 1', 'left--'), 'are left'],
  [
    'holds one token too many',
    changed('burst * requestsPerRetry', '(burst + 1) * requestsPerRetry'),
    'during a stretch',
  ],
])('fails: %s', async (_, variant, says) => {
  expect(await verdictOf('15.1', variant)).toContain(says);
});
