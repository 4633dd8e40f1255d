import { Session } from './session.ts';

/** Some properties are checked only at the end. If one thread is left and will run into a fault, this says so. */
export function pendingFault({ game, path, choices }: Session): string | null {
  if (choices.length !== 1) return null;
  const [{ thread }] = choices;
  const ahead = new Session(game);
  ahead.play(path);
  ahead.run(thread);
  return ahead.faults.length > 0
    ? `You have found the bug. Keep running thread ${thread} to complete the schedule.`
    : null;
}
