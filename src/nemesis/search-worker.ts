/** The thread of a search. */
import { parentPort, workerData } from 'node:worker_threads';
import { captureConsole, startRecording, withTrackedCalls } from '../course/printed.ts';
import { withProtocolBug } from '../replication/find.ts';
import { mixedScenarioOf } from '../replication/mix.ts';
import type { Protocol } from '../replication/protocol.ts';
import { shrink } from '../replication/shrink.ts';
import { runTrial, type Scenario } from '../replication/trial.ts';
import { asProtocol, defaultExportOf, errorText } from './load.ts';
import type { SearchReport, SearchRequest } from './search.ts';

const { path, bug, replicas, firstSeed, seeds } = workerData as SearchRequest;
const report = (message: SearchReport): void => parentPort?.postMessage(message);
const consoleUsage = captureConsole();
const whileLoading = startRecording();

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
  if (consoleUsage.wasUsed) startRecording();
  const shrunk = shrink(tracked(protocol), scenario);
  const { sentence } = shrunk.failure;
  report({ kind: 'failure', finding: { ...finding, sentence, shrunk } });
  return false;
}

function tracked(protocol: Protocol): Protocol {
  return {
    ...protocol,
    program: (...args) => withTrackedCalls(protocol.program(...args)),
    // A protocol checks its rules only for its own program, which it would not recognize in the wrapper.
    invariant: (setting) => protocol.invariant?.(setting, protocol.program) ?? (() => undefined),
  };
}

function printedBeforeError(protocol: Protocol, seed: number): string[] {
  const recording = startRecording();
  try {
    runTrial(tracked(protocol), mixedScenarioOf(protocol, seed, replicas));
    return []; // it threw in a shrunk scenario
  } catch {
    return recording.stop(false);
  }
}

report({ kind: 'loading' });
let protocol: Protocol | undefined;
let current = { seed: firstSeed };
try {
  const original = asProtocol(path, await defaultExportOf(path));
  protocol = bug ? await withProtocolBug({ path, protocol: original, bugs: [] }, bug) : original;
  whileLoading.stop(false);
  report({ kind: 'loaded', consistency: protocol.consistency });
  for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
    current = { seed };
    if (!passes(protocol, mixedScenarioOf(protocol, seed, replicas))) break;
  }
} catch (error) {
  const sentence = errorText(path, error);
  const printed =
    protocol && consoleUsage.wasUsed ? printedBeforeError(protocol, current.seed) : whileLoading.stop(false);
  report({ kind: 'failure', finding: { ...current, property: 'program', sentence, printed } });
}
report({ kind: 'done' });
