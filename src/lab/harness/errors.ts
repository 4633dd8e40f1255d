/** Why a visit has no result. */
import { ExplainedError } from '../../io/reason.ts';

/** A thread threw, crashed or hung. The message is one sentence with the thread's rank and role. */
export class CellFailed extends ExplainedError {
  override name = 'CellFailed';
}

/** The machine cannot measure the cell. The message is the reason: `it takes too long to simulate`. */
export class CannotMeasure extends Error {
  override name = 'CannotMeasure';
}

/** Another cell has failed on the same pool. This one can be opened again. */
export class WorkersLost extends Error {
  override name = 'WorkersLost';
}
