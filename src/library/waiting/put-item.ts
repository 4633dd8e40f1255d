/** The async push of a single item, which delivers the value that the item had at the call. */
import type { PutAttempt, Waiters } from './waiters.ts';

export interface ItemWriter<Item> {
  /** Returns false if there is no room. See `PutAttempt` for `isAtCall`. */
  tryPut(item: Item, isAtCall: boolean): boolean;
  /** Returns an equal item that the caller cannot modify. It may throw if the item is invalid. */
  copy(item: Item): Item;
}

export function putItem<Item>(
  waiters: Waiters,
  writer: ItemWriter<Item>,
  original: Item,
  signal: AbortSignal | undefined,
): Promise<void> {
  let item = original;
  let isWritten = false;
  let failure: { readonly error: unknown } | undefined;
  const attempt: PutAttempt = (isAtCall = false) => {
    if (failure) throw failure.error;
    isWritten = writer.tryPut(item, isAtCall);
    return isWritten || undefined;
  };
  const settled = waiters.put(attempt, { signal });
  try {
    if (!isWritten) item = writer.copy(original);
  } catch (error) {
    // The call already has its place in line, so its next attempt rejects it.
    failure = { error };
  }
  return settled;
}
