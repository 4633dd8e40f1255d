import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { check } from '../../src/check/js/check.ts';
import { SCENARIOS } from './all-scenarios.ts';
import { budgetOf, FULL_RUNS } from './budget.ts';
import { type Deletion, findDeletions, KINDS } from './deletions.ts';

const deletions = await findDeletions();
/** By deletion, the scenario to try first. It only saves time. */
const KILLERS: Record<string, string> = JSON.parse(readFileSync(`${import.meta.dirname}/killers.json`, 'utf8'));

async function kills(name: string, deletion: Deletion, runs: number, onReach?: () => void): Promise<boolean> {
  const scenario = SCENARIOS.get(name);
  return !!scenario && (await check(deletion.bundle(onReach), scenario, budgetOf(runs))).failure !== undefined;
}

/** Tries all scenarios briefly, those of the file's object first, then those that reach the deletion for longer. */
async function findKiller(deletion: Deletion): Promise<string | undefined> {
  const [object] = deletion.name.split(/[.-]/);
  const isOwn = (name: string): number => Number(name.startsWith(object));
  const names = [...SCENARIOS.keys()].sort((a, b) => isOwn(b) - isOwn(a));
  const reaching = new Set<string>();
  for (const runs of [10, 100])
    for (const name of names) if (await kills(name, deletion, runs, () => reaching.add(name))) return name;
  for (const name of reaching) if (await kills(name, deletion, FULL_RUNS)) return name;
  return undefined;
}

test('every pattern matches something in src/library', () => {
  expect(new Set(deletions.map(({ kind }) => kind))).toEqual(new Set(KINDS));
});

// The number of runs ends these tests, however slow the machine is.
for (const deletion of deletions)
  test(`a scenario fails without ${deletion.name}`, { timeout: 0 }, async () => {
    // A known killer gets a longer search, which ends at its first failure.
    if (await kills(KILLERS[deletion.name], deletion, 5 * FULL_RUNS)) return;
    const killer = await findKiller(deletion);
    expect(killer, `No scenario needs the ${deletion.kind} at ${deletion.place}: add one, or remove it.`).toBeDefined();
    console.log(`To save time, add to killers.json: ${JSON.stringify(deletion.name)}: ${JSON.stringify(killer)}`);
  });
