/** Tells the user what a pool or team waits for, if its threads take long to end. */
import { warnAtOnce } from './program-end.ts';

export const WARN_AFTER_MS = 5000;
/** The threads are asked for their open resources this much earlier. */
export const ANSWER_MS = 250;

/** Why a thread ends. `retire`: its pool goes on without it. `close` is also the program's end. */
export type Occasion = 'retire' | 'close' | 'terminate';

/** Returns the names of a thread's open resources, `stream` if it serves one, or undefined if it has not answered. */
type Answer = () => readonly string[] | 'stream' | undefined;

/** The warnings of one pool or team. Each occasion has one, however many threads it concerns. */
export class EndWarnings {
  readonly owner: 'pool' | 'team';
  readonly #answers: Answer[] = [];
  readonly #warned = new Set<Occasion>();

  constructor(owner: EndWarnings['owner']) {
    this.owner = owner;
  }

  expect(answer: Answer): void {
    this.#answers.push(answer);
  }

  warn(occasion: Occasion): void {
    const answers = this.#answers.splice(0).map((answer) => answer());
    if (this.#warned.has(occasion)) return;
    this.#warned.add(occasion);
    const seconds = WARN_AFTER_MS / 1000;
    const sentences =
      occasion === 'terminate'
        ? [
            `The ${this.owner} has waited for ${seconds} s for a thread that it has terminated.`,
            'Node.js cannot interrupt a synchronous native call, such as execSync(), so the wait goes on until that returns.',
          ]
        : [
            `A thread of the ${this.owner} is still running ${seconds} s after it was asked to end, and the ${this.owner} goes on waiting for it.`,
            ...describeCauses(answers),
            'To terminate it, call close({ force: true }) or pass closeTimeoutMs.',
          ];
    warnAtOnce('CROSSCORE_THREAD_KEPT_ALIVE', sentences.join(' '));
  }
}

function describeCauses(answers: readonly ReturnType<Answer>[]): string[] {
  const others = answers.filter((answer) => answer !== 'stream');
  const ofModule = [describeResources(others), 'Close or unref() what its module no longer needs.'];
  if (others.length === answers.length) return ofModule;
  const ofStream = 'A stream that a task has returned is still open: read it to its end, cancel it or close it.';
  return others.length === 0 ? [ofStream] : [...ofModule, ofStream];
}

function describeResources(answers: readonly (readonly string[] | undefined)[]): string {
  const open = new Set(answers.flatMap((answer) => answer ?? []));
  if (open.size > 0) return `Node.js reports these open resources: ${[...open].sort().join(', ')}.`;
  return answers.includes(undefined)
    ? 'Its event loop is blocked.'
    : 'Node.js reports no open resource, but does not list work such as compression.';
}
