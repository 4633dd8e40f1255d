/** Gives the cases and trials of an old run the fields that its version did not store. */

import { UNAWAITED_THENABLE } from '../caveats/unawaited.ts';
import type { AnyRun, Cell, Trial } from './schema.ts';

/** Before 1.14, only a warning named the unawaited rows, and only its trials showed that a case had started workers. */
export function upgradeCases(run: AnyRun): AnyRun {
  const unawaited = run.warnings.flatMap(({ code, evidence }) =>
    code === UNAWAITED_THENABLE ? evidence.subjects : [],
  );
  const cells = run.cells.map((cell) => ({
    ...cell,
    ...(unawaited.includes(cell.subject) && { unawaited: true as const }),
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
