/** The errors of the library. Programs test their `code`, which stays the same when a message is reworded. */

/** docs/reference/api.md gives the meaning of each. */
export type ErrorCode =
  | 'ERR_CROSSCORE_ABORTED'
  | 'ERR_CROSSCORE_CLOSED'
  | 'ERR_CROSSCORE_DEADLOCK'
  | 'ERR_CROSSCORE_INVALID_ARGUMENT'
  | 'ERR_CROSSCORE_INVALID_STATE'
  | 'ERR_CROSSCORE_MESSAGE_TOO_LONG'
  | 'ERR_CROSSCORE_OUT_OF_MEMORY'
  | 'ERR_CROSSCORE_OUT_OF_RANGE'
  | 'ERR_CROSSCORE_QUEUE_FULL'
  | 'ERR_CROSSCORE_TASK_FAILED'
  | 'ERR_CROSSCORE_THREAD_ENDED'
  | 'ERR_CROSSCORE_THREAD_LIMIT'
  | 'ERR_CROSSCORE_THREAD_START_FAILED'
  | 'ERR_CROSSCORE_TIMEOUT';

export function withCode<E extends Error>(code: ErrorCode, error: E): E & { code: ErrorCode } {
  return Object.assign(error, { code });
}

export function codedWarning(code: string, message: string): Error {
  return Object.assign(new Error(message), { name: 'Warning', code });
}

export function codedError(code: ErrorCode, message: string, options?: ErrorOptions): Error {
  return withCode(code, new Error(message, options));
}

export function typeError(message: string, options?: ErrorOptions): TypeError {
  return withCode('ERR_CROSSCORE_INVALID_ARGUMENT', new TypeError(message, options));
}

export function rangeError(message: string, options?: ErrorOptions): RangeError {
  return withCode('ERR_CROSSCORE_OUT_OF_RANGE', new RangeError(message, options));
}
