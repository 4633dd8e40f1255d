/** The grader of 14.1 accepts other reclamation schemes than the solution's, and rejects subtle bugs in each. */
import { expect, test } from 'vitest';
import type { Replacement } from '../../src/check/seeded-bug.ts';
import { type Variant, verdictOf } from './variants.ts';

const FILL = 'for (let i: i32 = 0; i < words[ACCOUNTS]; i++) words[made + i] = from[at + i];';
const COPY_OUT = 'for (let i: i32 = 0; i < words[ACCOUNTS]; i++) into[at + i] = words[old + i];';
const IS_DECLINED = '((words[old + payer] - amount) | 0) < MIN_BALANCE';
const APPLY = `for (let i: i32 = 0; i < words[ACCOUNTS]; i++) words[made + i] = words[old + i];
  words[made + payer] -= amount; words[made + payee] += amount;`;

/** `slots` versions, each with one word before its balances, and `helpers` beside the solution's. */
function scheme(slots: string, helpers: string, holes: Record<string, string>): Variant {
  const layout = `function slot(words: Words, nth: i32): i32 {
    return (hazardOf(words[THREADS]) + 1 + Math.imul(nth, words[ACCOUNTS] + 1)) | 0; }`;
  return {
    holes: {
      'return the size': `return (hazardOf(threads) + Math.imul(${slots}, accounts + 1)) | 0;`,
      initialize:
        'words[THREADS] = threads; words[ACCOUNTS] = accounts; words[ROOT] = slot(words, 0); words[words[ROOT] - 1] = 1;',
      ...holes,
    },
    replace: [['function release(', `${layout}\n${helpers}\n$&`]],
  };
}

const counts = scheme(
  '2 * threads + 2',
  `function hold(words: Words): i32 { while (true) { const v = Atomics.load(words, ROOT); Atomics.add(words, v - 1, 1);
     if (Atomics.load(words, ROOT) === v) return v; drop(words, v); } }
   function drop(words: Words, v: i32): void { Atomics.sub(words, v - 1, 1); }
   function claim(words: Words): i32 { let n = 0;
     while (Atomics.compareExchange(words, slot(words, n) - 1, 0, 1) !== 0) n = ((n + 1) | 0) % ((2 * words[THREADS] + 2) | 0);
     return slot(words, n); }`,
  {
    'read a consistent': `const old = hold(words); ${COPY_OUT} drop(words, old);`,
    'replace all': `const made = claim(words); ${FILL} drop(words, Atomics.exchange(words, ROOT, made));`,
    'transfer the': `while (true) { const old = hold(words); if (${IS_DECLINED}) { drop(words, old); return false; }
      const made = claim(words); ${APPLY} const won = Atomics.compareExchange(words, ROOT, old, made) === old;
      drop(words, old); drop(words, won ? old : made); if (won) return true; }`,
  },
);

/** The word before a version is 0 if it is free, 1 if it is in use, and else the epoch in which it was retired, plus 2. */
const epochs = scheme(
  '6 * threads + 1',
  `function enter(words: Words, self: i32): i32 {
     Atomics.store(words, hazardOf(self), Atomics.load(words, 1) + 2); return Atomics.load(words, ROOT); }
   function retire(words: Words, v: i32): void { Atomics.store(words, v - 1, Atomics.add(words, 1, 1) + 2); }
   function claim(words: Words): i32 { let n = Atomics.load(words, 1);
     while (true) { n = ((n + 1) | 0) % ((6 * words[THREADS] + 1) | 0); const state = Atomics.load(words, slot(words, n) - 1);
       let isFree = state !== 1;
       for (let t = 0; t < words[THREADS] && isFree; t++) { const e = Atomics.load(words, hazardOf(t)); isFree = e === 0 || e > state; }
       if (isFree && Atomics.compareExchange(words, slot(words, n) - 1, state, 1) === state) return slot(words, n); pause(); } }`,
  {
    'read a consistent': `const old = enter(words, self); ${COPY_OUT} release(words, self);`,
    'replace all': `const made = claim(words); ${FILL} retire(words, Atomics.exchange(words, ROOT, made));`,
    'transfer the': `const made = claim(words); while (true) { const old = enter(words, self);
      if (${IS_DECLINED}) { release(words, self); retire(words, made); return false; } ${APPLY}
      if (Atomics.compareExchange(words, ROOT, old, made) === old) { release(words, self); retire(words, old); return true; } }`,
  },
);

/** Each thread has one spare version. After a commit, it waits until nobody reads the replaced one, and keeps that. */
const gracePeriod = scheme(
  'threads + 1',
  `function spare(words: Words, self: i32): i32 { const v = words[hazardOf(self) + 1]; return v === 0 ? slot(words, (self + 1) | 0) : v; }
   function keep(words: Words, self: i32, v: i32): void { release(words, self); while (isProtected(words, v)) pause(); words[hazardOf(self) + 1] = v; }`,
  {
    'replace all': `const made = spare(words, self); ${FILL} keep(words, self, Atomics.exchange(words, ROOT, made));`,
    'transfer the': `const made = spare(words, self); while (true) { const old = protect(words, self);
      if (${IS_DECLINED}) { release(words, self); return false; } ${APPLY}
      if (Atomics.compareExchange(words, ROOT, old, made) === old) { keep(words, self, old); return true; } }`,
  },
);

/** The root has a tag above the version's 24 bits, so a transfer releases its version early. */
const smallTag: Variant = {
  replace: [
    ['hazardOf(self), version);', 'hazardOf(self), version & 0xffffff);'],
    ['const version = protect(words, self);', 'const version = protect(words, self) & 0xffffff;'],
    ['  protect(words, self);\n  const fresh', '  const seen = protect(words, self);\n  const fresh'],
    ['ROOT, fresh);', 'ROOT, (((seen >> 24) + 1) << 24) | fresh);'],
    ['const current = protect(words, self);', 'const root = protect(words, self); const current = root & 0xffffff;'],
    ['words[next + payer] -= amount;', '$& release(words, self);'],
    ['ROOT, current, next) === current', 'ROOT, root, (((root >> 24) + 1) << 24) | next) === root'],
  ],
};

/** Each thread goes round its own versions, and takes the next one for which `isUsed` is false. */
const cursor = (isUsed: string) =>
  scheme(
    'Math.imul(threads, threads + 2) + 1',
    `function claim(words: Words, self: i32): i32 { const own = (words[THREADS] + 2) | 0; const at = (hazardOf(self) + 1) | 0;
       while (true) { words[at] = ((words[at] + 1) | 0) % own; const v = slot(words, (1 + Math.imul(self, own) + words[at]) | 0);
         if (!(${isUsed})) return v; } }`,
    {
      'replace all': `const made = claim(words, self); ${FILL} Atomics.store(words, ROOT, made);`,
      'transfer the': `const made = claim(words, self); while (true) { const old = protect(words, self);
        if (${IS_DECLINED}) { release(words, self); return false; } ${APPLY}
        if (Atomics.compareExchange(words, ROOT, old, made) === old) { release(words, self); return true; } }`,
    },
  );

const seqlockReader = `while (true) { const old = protect(words, self); ${COPY_OUT}
  if (Atomics.load(words, ROOT) === old) break; } release(words, self);`;
const changed = (base: Variant, ...more: Replacement[]): Variant => ({
  ...base,
  replace: [...(base.replace ?? []), ...more],
});

test.for<[string, string, Variant]>([
  ['reference counts', 'pass', counts],
  ['epochs', 'pass', epochs],
  ['a wait for the readers after each commit', 'pass', gracePeriod],
  ['a count that is not validated', 'reclamation:', changed(counts, ['Atomics.load(words, ROOT) === v)', 'v !== 0)'])],
  [
    'a count that leaks after a conflict',
    'No progress',
    changed(counts, ['drop(words, won ? old : made);', 'if (won) drop(words, old);']),
  ],
  [
    'a count that leaks after a decline',
    'does not end',
    changed(counts, ['drop(words, old); return false;', 'return false;']),
  ],
  [
    'a count that leaks after a failed validation',
    'No progress',
    changed(counts, ['return v; drop(words, v);', 'return v;']),
  ],
  ['an epoch that is off by one', 'reclamation:', changed(epochs, ['e > state', 'e >= state'])],
  ['an epoch that is never left', 'one at a time:', changed(epochs, [`${COPY_OUT} release(words, self);`, COPY_OUT])],
  ['epochs of 32 threads', 'reclamation:', changed(epochs, ['t < words[THREADS]', 't < Math.min(32, words[THREADS])'])],
  ['a look at the root before the scan', 'pass', cursor('Atomics.load(words, ROOT) === v || isProtected(words, v)')],
  [
    'a look at the root after the scan',
    'Data race',
    cursor('isProtected(words, v) || Atomics.load(words, ROOT) === v'),
  ],
  ['a tag of eight bits', 'reclamation: Not strictly', smallTag],
  ['a reader that starts again', 'A reader aborts', { holes: { 'read a consistent': seqlockReader } }],
  [
    'a scan of 32 hazard pointers',
    'reclamation:',
    changed({}, ['thread < words[THREADS]', 'thread < Math.min(32, words[THREADS])']),
  ],
  [
    'a lock for writers',
    'A writer blocks',
    changed(
      {},
      ['  const fresh =', '  while (Atomics.exchange(words, 1, 1) !== 0) pause();\n$&'],
      ['ROOT, fresh);', '$& Atomics.store(words, 1, 0);'],
    ),
  ],
])('14.1 with %s: %s', async ([, says, variant]) => {
  expect(await verdictOf('14.1', variant, /^(?!real threads)/)).toMatch(says === 'pass' ? /^pass$/ : says);
});
