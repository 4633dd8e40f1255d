/** The runs of several files and folders by machine, for exports and trends. */

import { byStart } from '../shared/runs/by-start.ts';
import { hostKey } from '../shared/runs/machine-identity.ts';
import { readSides, type SidesRead } from '../shared/runs/read-sides.ts';

/**
 * A side for each machine, whichever paths its runs are in. Labels are ignored, as CI often uses them for commits.
 *
 * @param named - what the user typed, and the absolute path of each.
 * @throws InvalidResult
 */
export async function readHistory(named: Parameters<typeof readSides>[0], isSameMachine: boolean): Promise<SidesRead> {
  const { sides, problems } = await readSides(named);
  const runs = [...new Map(sides.flatMap(({ runs }) => runs).map((run) => [run.record.runId, run])).values()];
  runs.sort((a, b) => byStart(a.record, b.record));
  const machines = Map.groupBy(runs, ({ record }) => (isSameMachine ? '' : hostKey(record.machine)));
  const from = named.map(([typed]) => typed).join(', ');
  return { sides: [...machines.values()].map((own) => ({ from, runs: own })), problems };
}
