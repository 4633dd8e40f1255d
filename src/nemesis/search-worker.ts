/** The thread of a search. */
import { parentPort, workerData } from 'node:worker_threads';
import { capturePrinted } from '../course/printed.ts';
import { withProtocolBug } from '../replication/find.ts';
import { mixedScenarioOf } from '../replication/mix.ts';
import type { Protocol } from '../replication/protocol.ts';
import { shrink } from '../replication/shrink.ts';
import { runTrial, type Scenario } from '../replication/trial.ts';
import { asProtocol, defaultExportOf, errorText } from './load.ts';
import type { SearchReport, SearchRequest } from './search.ts';

const { path, bug, replicas, firstSeed, seeds } = workerData as SearchRequest;
const report = (message: SearchReport): void => parentPort?.postMessage(message);
const output = capturePrinted();

/** Whether the search goes on. */
function passes(protocol: Protocol, scenario: Scenario): boolean {
  const { seed } = scenario;
  const { failure, history, struck, outage } = runTrial(protocol, scenario);
  const faults = [...new Set(struck.map(({ kind }) => kind))].filter(
    (kind) => kind !== 'administer' || protocol.administer,
  );
  report({ kind: 'seed', operations: history.length, exercised: { replicas: scenario.replicas, faults, outage } });
  if (failure === null) return true;
  const finding = { seed, property: failure.property, sentence: failure.sentence };
  report({ kind: failure.verdict === 'fail' ? 'failure' : 'inconclusive', finding });
  if (failure.verdict !== 'fail') return true;
  const shrunk = shrink(protocol, scenario);
  output.begin(shrunk);
  runTrial(protocol, shrunk.scenario); // for what it prints
  const { sentence } = shrunk.failure;
  report({ kind: 'failure', finding: { ...finding, sentence, shrunk, printed: output.in(shrunk) } });
  return false;
}

report({ kind: 'loading' });
let current = { seed: firstSeed };
try {
  const original = asProtocol(path, await defaultExportOf(path));
  const protocol = bug ? await withProtocolBug({ path, protocol: original, bugs: [] }, bug) : original;
  report({ kind: 'loaded', consistency: protocol.consistency });
  for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
    current = { seed };
    output.begin(current);
    if (!passes(protocol, mixedScenarioOf(protocol, seed, replicas))) break;
  }
} catch (error) {
  const sentence = errorText(path, error);
  report({ kind: 'failure', finding: { ...current, property: 'program', sentence, printed: output.in(current) } });
}
report({ kind: 'done' });
