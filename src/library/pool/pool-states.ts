/**
 * The states of a pool's thread. At most `threads` are in states other than the last two. From each, the thread may also exit
 * by itself, which fails the task that it runs, or be terminated, which makes it ending or leaving.
 *
 * | state     | the thread                       | gets tasks   | next state                                                |
 * |-----------|----------------------------------|--------------|-----------------------------------------------------------|
 * | replaying | repeats the pool's broadcasts    | no           | idle; busy with a broadcast; ending if a replay fails     |
 * | idle      | has no task                      | first        | busy; timed-out after idleTimeoutMs; ending with the pool |
 * | streaming | only serves a returned stream    | first        | busy; idle when its streams have finished                 |
 * | timed-out | finishes its background work     | first        | busy; ending when its event loop is empty                 |
 * | busy      | runs a task                      | if `hasRoom` | idle; streaming; abandoned if its task is aborted or its  |
 * |           |                                  |              | map fails                                                 |
 * | abandoned | runs a task that is not awaited  | no           | idle; stuck after replaceAfterMs                          |
 * | stuck     | has done so for too long         | no           | idle; replaced if a broadcast waits for it, or other work |
 * |           |                                  |              | waits and all `threads` are stuck (or `replaceWhen` is    |
 * |           |                                  |              | 'any')                                                    |
 * | ending    | exits when its loop is empty     | no           | leaving after replaceAfterMs                              |
 * | replaced  | is stuck, and has lost its place | no           | leaving when its task and its streams have ended          |
 * | leaving   | is ending, without a place       | no           | none                                                      |
 *
 * An ending thread gets no tasks, because its module's `beforeExit` listeners may have closed what a task needs.
 */
export type ThreadState = Activity | Exclude<Phase, 'working'>;

/** The part of the state that a thread stores. While it is working, its tasks and timers determine the rest. */
export type Phase = 'working' | 'ending' | 'replaced' | 'leaving';

type Activity = 'replaying' | 'idle' | 'streaming' | 'timed-out' | 'busy' | 'abandoned' | 'stuck';

/** Whether the thread counts towards `threads`. */
export function hasPlace(state: ThreadState): boolean {
  return state !== 'replaced' && state !== 'leaving';
}

export function isEnding(state: ThreadState | Phase): boolean {
  return state === 'ending' || state === 'leaving';
}
