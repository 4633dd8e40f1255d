import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT } from '../../src/kernel/registry.ts';
import * as api from '../../src/library/index.ts';
import { Endpoints } from '../../src/library/queues/endpoints.ts';
import { Shared } from '../../src/library/shared.ts';

const PAGE = readFileSync(join(PROJECT, 'docs/reference/api.md'), 'utf8');
const RECIPES = readFileSync(join(PROJECT, 'docs/recipes.md'), 'utf8');

function sectionOf(page: string, heading: string): string {
  return page.split(`\n## ${heading}\n`)[1].split('\n## ')[0];
}

const OBJECTS = {
  ring: api.ring(),
  'Typed rings': api.ring({ type: Uint8Array }),
  channel: api.channel(),
  mutex: api.mutex(),
  rwlock: api.rwlock(),
  semaphore: api.semaphore(1),
  condition: api.condition(api.mutex()),
  latch: api.latch(1),
  barrier: api.barrier(1),
  once: api.once(),
  counter: api.counter(),
  pool: api.pool(),
};

const RING_STEPS = [
  'pushOne',
  'popOne',
  'pushSome',
  'popSome',
  'copyItem',
  'copyBatch',
  'countOf',
  'requireRoom',
  'newBatch',
  'firstOf',
];

/** Protected methods are visible at run time. */
const PROTECTED = [
  ...Object.getOwnPropertyNames(Endpoints.prototype).filter((name) => name !== 'close'),
  ...RING_STEPS,
  'constructor',
  'vacateEnd',
  'source',
  ...Object.getOwnPropertyNames(Shared.prototype),
];

test.each(Object.entries(OBJECTS))('the API reference lists every method of %s', (name, object) => {
  const own = sectionOf(PAGE, name);
  const section = own.includes('](#ring)') ? own + sectionOf(PAGE, 'ring') : own;
  const methods = Object.getOwnPropertyNames(Object.getPrototypeOf(object)).filter((one) => !PROTECTED.includes(one));
  expect(methods).not.toEqual([]);
  const listingOf = (key: string) => new RegExp(`^\\| \`${key}[(<:]|^Properties from the options:.*\`${key}\``, 'm');
  expect(methods.filter((method) => !listingOf(method).test(section))).toEqual([]);
  expect(section).not.toMatch(/vacate|constructor|@example/);
});

const FUNCTIONS = Object.keys(api).filter((name) => name !== 'open' && name !== 'Closed');

test.each(FUNCTIONS)('the API reference has an example of %s, or links to a recipe that calls it', (name) => {
  const section = sectionOf(PAGE, name);
  const links = section.matchAll(/\[([^\]]+)\]\(\.\.\/recipes\.md#/g);
  const texts = [section, ...Array.from(links, ([, heading]) => sectionOf(RECIPES, heading))];
  const programs = texts.flatMap((text) => text.match(/^```js\n\/\/ .*\.mjs\n[\s\S]*?^```$/gm) ?? []);
  expect(programs.join()).toContain(`${name}(`);
});
