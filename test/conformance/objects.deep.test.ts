/** The library's objects as subjects: they pass the invariants of their scenarios, and no other tool finds them. */
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { knownName } from '../../src/cli/terminal/arguments.ts';
import { discover } from '../../src/kernel/registry.ts';
import { messageSubjects, objectsOf } from '../../src/lab/objects.ts';
import { isObject } from '../../src/lab/subject-predicates.ts';
import { trialsOf } from './scenario-trials.ts';

const registry = await discover();
const { subjects } = await objectsOf('ring', 'lock', 'rwlock', 'barrier', 'counter');

test.for([
  ['ring()', 'throughput', {}],
  ['ring()', 'ping-pong', {}],
  ['ring()', 'batches', { batch: 64 }],
  ['ring()', 'blocking', {}],
  ['ring(spsc-adaptive)', 'blocking', {}],
  ['ring(spsc-batched)', 'blocking', {}],
  ['ring(mpsc-vyukov)', 'blocking', { producers: 2 }],
  ['channel()', 'throughput', {}],
  ['mutex()', 'contended', {}],
  ['mutex()', 'protected-data', {}],
  ['mutex()', 'sharded', { locks: 8 }],
  ['rwlock()', 'sharing', {}],
  ['mutex()', 'sharing', {}],
  ['ring()', 'messages', { messageBytes: 131_072, capacitySlots: 4 }],
  ['barrier()', 'episodes', {}],
  ['counter()', 'add', {}],
  ['counter()', 'mixed', {}],
  ['counter(fetch-add)', 'add', {}],
] as const)('%s works in the scenario %s', async ([name, scenarioName, params]) => {
  const kinds = registry.scenarios.filter(({ spec }) => spec.name === scenarioName).map(({ spec }) => spec.kind);
  const subject = [...subjects, ...(await messageSubjects())].find(
    ({ spec }) => spec.name === name && kinds.includes(spec.kind),
  )!;
  const scenario = registry.scenario(subject.spec.kind, scenarioName);
  const defaults = Object.entries(scenario.spec.params).map(([param, { default: value }]) => [param, value]);
  const { operations, violations } = await trialsOf(scenario, subject, 'js', {
    ...Object.fromEntries(defaults),
    ...params,
  });
  expect(violations).toEqual([]);
  expect(operations).toBeGreaterThan(0);
});

test('a flag names an object by its file, which needs no quotes', () => {
  const names = subjects.map(({ spec }) => spec.name);
  expect(subjects.map(({ path }) => knownName('subject', basename(path, '.ts').split('-as-')[0], names))).toEqual(
    names,
  );
});

test('only a lab that asks for objects finds them', () => {
  expect(subjects.every(({ spec }) => isObject(spec))).toBe(true);
  expect(registry.subjects.filter(({ spec }) => isObject(spec))).toEqual([]);
});
