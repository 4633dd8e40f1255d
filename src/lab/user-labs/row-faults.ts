/** Finds out before a run why a user's row cannot be measured truthfully. Each message shows the form that works. */
import { join } from 'node:path';
import type { Params } from '../../contract.ts';
import { listed } from '../../io/counted.ts';
import { PROJECT } from '../../io/paths.mjs';
import { type Reason, reason } from '../../io/reason.ts';
import type { FoundScenario, FoundSubject, RowFaults } from '../../kernel/registry.ts';
import { faultKindOf, reasonOf } from '../../user-modules/error-reason.ts';
import { ROW_FAULT, SHARING_FAULT } from '../../user-modules/thrown.ts';
import { OpenCell } from '../harness/cell.ts';
import type { OpenedRow, ScenarioRow } from './subjects.ts';

const REHEARSAL = join(PROJECT, 'bench/adapters/rehearsal.ts');

const SHARE_IN_SETUP =
  'Create shared memory in setup(), and take it from the first argument: { setup: () => new Int32Array(new SharedArrayBuffer(4)), threads: [(words) => Atomics.add(words, 0, 1)] }. If each thread is meant to have its own, let its first call create it: let words; threads: [() => use(words ??= create())]. To measure only one thread, add --threads 1.';

/** Returns why a row's `after` fails with these parameters. It asks the model checker, which a lab may not import. */
export type AfterCheck = (
  row: ScenarioRow,
  cases: readonly Params[],
  signal: AbortSignal,
) => Promise<Reason | undefined>;

/** Returns the row's subject with its `faultIn`. @param loop - the benchmark loop that measures it. */
export function withFaults(row: OpenedRow, loop: FoundScenario, checkAfter: AfterCheck): FoundSubject {
  const faultIn: FoundSubject['faultIn'] = async (cases, signal) => {
    const faults = await faultsOfCalls(row, loop, cases);
    if (faults.oneThread || !row.shape.hasAfter) return faults;
    const single = cases.filter(({ threads }) => threads === 1);
    const hasSeveral = single.length < cases.length;
    const severalThreads = hasSeveral ? (faults.severalThreads ?? (await checkAfter(row, cases, signal))) : undefined;
    const isInDoubt = single.length > 0 && (severalThreads !== undefined || !hasSeveral);
    return { oneThread: isInDoubt ? await checkAfter(row, single, signal) : undefined, severalThreads };
  };
  return { ...row.subject, faultIn };
}

async function faultsOfCalls(row: OpenedRow, loop: FoundScenario, cases: readonly Params[]): Promise<RowFaults> {
  const hook = row.shape.ignoredKeys.find(({ changesCalls }) => changesCalls);
  if (hook) return inAllCases(reason`The lab does not call its ${hook.key}. ${hook.remedy}`);
  if (row.copyFault) return inAllCases(reason`${row.copyFault}`);
  const [smallest] = cases.toSorted((a, b) => a.threads - b.threads);
  const { error, startsWorkers } = await rehearse(row.subject, loop, smallest);
  if (faultKindOf(error) === ROW_FAULT) return inAllCases(reasonOf(error));
  if (faultKindOf(error) === SHARING_FAULT) return { severalThreads: reason`${reasonOf(error)} ${SHARE_IN_SETUP}` };
  const { captured = [] } = row.shape;
  // A thread may share its memory with its own workers.
  if (captured.length === 0 || startsWorkers) return {};
  return {
    severalThreads: reason`Its threads share nothing through ${listed(captured)}, because each thread loads the module and has its own. ${SHARE_IN_SETUP}`,
  };
}

function inAllCases(fault: Reason): RowFaults {
  return { oneThread: fault, severalThreads: fault };
}

/** The run itself reports a case that throws or hangs, because the rehearsal makes its calls slower. */
async function rehearse(
  subject: FoundSubject,
  scenario: FoundScenario,
  params: Params,
): Promise<{ error?: Error | undefined; startsWorkers?: boolean }> {
  const cpus = Array<null>(params.threads).fill(null);
  let open: OpenCell | undefined;
  try {
    open = new OpenCell({ subject: { ...subject, path: REHEARSAL }, scenario, params, cpus, kernel: null });
    await open.trial(1);
    await open.close();
    return { startsWorkers: open.footprint.hasChildren };
  } catch (error) {
    await open?.close();
    return { error: (error as Error).cause as Error | undefined };
  }
}
