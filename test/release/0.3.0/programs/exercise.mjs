/** `crosscore/exercise`: a teacher's stages for a function and for a node program. */
import assert from 'node:assert/strict';
import { HOLDS } from 'crosscore/course/schedule-rung';
import { caseStage, defineExercise, networkStage, pass, runStage, topology, untilQuiet } from 'crosscore/exercise';

const largest = caseStage({
  name: 'largest',
  property: 'The result is the largest number.',
  sizes: [1, 4],
  check(/** @type {(numbers: number[]) => number} */ program, { size, random }) {
    const numbers = Array.from({ length: size }, () => random.below(20));
    return program(numbers) === Math.max(...numbers) ? pass() : 'It is not the largest.';
  },
});
assert.equal((await runStage(largest, (numbers) => Math.max(...numbers))).verdict, 'pass');
assert.partialDeepStrictEqual(await runStage(largest, ([first]) => first), {
  verdict: 'fail',
  sentence: 'It is not the largest.',
});
const exercise = { id: '20.1', title: 'Largest', task: 'Find the largest number.', minutes: 5, hints: [] };
assert.equal(defineExercise({ ...exercise, writes: 'program', stages: [largest] }).id, '20.1');

const replies = networkStage({
  name: 'replies',
  property: 'Every request gets a reply.',
  sizes: [2],
  topology: ({ size }) => topology('total', size),
  check(network) {
    const request = network.request('n0', { type: 'ping' });
    untilQuiet(network);
    if (request.reply === null) return 'There was no reply.';
  },
});
/** @type {import('crosscore/exercise').NodeProgram} */
const echo = {
  init() {},
  onMessage: (context, from, { msg_id }) => context.send(from, { type: 'pong', in_reply_to: msg_id }),
};
assert.equal((await runStage(replies, echo)).verdict, 'pass');
assert.equal((await runStage(replies, { ...echo, onMessage() {} })).verdict, 'fail');

assert.equal(HOLDS, 'holds');
