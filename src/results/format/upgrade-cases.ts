/** Gives the cases and trials of an old run the fields that its version did not store. */

import type { Cell, RunFields, Trial } from './schema.ts';

const UNAWAITED =
  'Its thenable was rejected or did not settle, and that version of the lab timed only the call that returns it. Measure it again.';

/** Before 1.14, only its trials showed that a case had started workers. */
export function upgradeCases(run: RunFields): RunFields {
  // Before 2.0, such a row had a time. A warning named it, and from 1.14 on its cases had a mark too.
  const unawaitedRows = run.warnings.flatMap(({ code, evidence }) =>
    code === 'scenario/unawaited-thenable' ? evidence.subjects : [],
  );
  const cells = run.cells.map((cell) => ({
    ...(('unawaited' in cell || unawaitedRows.includes(cell.subject)) && { error: UNAWAITED }),
    ...cell,
    ...(cell.trials.some(({ figures }) => figures?.threadsWithWorkers) && { startsWorkers: true as const }),
    placement: withRequestedNode(cell),
    trials: cell.trials.map((trial) => withLostShare(withP99(trial, cell))),
  }));
  return { ...run, cells };
}

/** Before 1.2, only a case's id had the NUMA node that its memory was to be on. */
function withRequestedNode({ id, placement }: Cell): Cell['placement'] {
  const [, node] = /@node(\d+)(?:\/|$)/.exec(id) ?? [];
  return node === undefined ? placement : { memRequested: Number(node), ...placement };
}

/** Before 1.4, only the trials of open loops had a p99, among their figures. */
function withP99(trial: Trial, { latency }: Cell): Trial {
  const p99Ns = latency?.correctedForOmission ? trial.figures?.p99Ns : undefined;
  return p99Ns === undefined ? trial : { p99Ns, ...trial };
}

/** Before 1.3, a counter's trial had only the number of lost additions. Its `ops` leave out the untimed start, so may be too few. */
function withLostShare(trial: Trial): Trial {
  const { figures, ops } = trial;
  if (figures?.lost === undefined || ops === 0) return trial;
  return { ...trial, figures: { additions: ops, lostShare: figures.lost / ops, ...figures } };
}
