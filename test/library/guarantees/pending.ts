import { setImmediate as turn } from 'node:timers/promises';

/** Lets pending async calls reach their sleep, and woken ones settle. A call may first give the event loop a turn. */
export async function settle(): Promise<void> {
  for (let turns = 0; turns < 4; turns++) await turn();
}

/** Whether a call still waits after it has had the chance to settle. */
export async function isPending(call: Promise<unknown>): Promise<boolean> {
  let hasSettled = false;
  const note = (): void => {
    hasSettled = true;
  };
  call.then(note, note);
  await settle();
  return !hasSettled;
}
