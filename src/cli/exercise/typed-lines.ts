import { createInterface } from 'node:readline';

/** Lines from a terminal or a pipe, one at a time. */
export class TypedLines {
  /** Whether Ctrl-C ended the input. */
  interrupted = false;
  #hasEnded = false;
  readonly #interface;
  readonly #lines: AsyncIterator<string>;

  /** @param echo - where a terminal shows what is typed. */
  constructor(echo: NodeJS.WriteStream) {
    const isTerminal = process.stdin.isTTY === true && echo.isTTY === true;
    this.#interface = createInterface({ input: process.stdin, output: echo, terminal: isTerminal, prompt: '> ' });
    this.#lines = this.#interface[Symbol.asyncIterator]();
    this.#interface.on('close', () => {
      this.#hasEnded = true; // lines may still be waiting
    });
    this.#interface.on('SIGINT', () => {
      this.interrupted = true;
      this.#interface.close();
    });
  }

  /** `null`: there are no more. */
  async next(): Promise<string | null> {
    if (!this.#hasEnded) this.#interface.prompt();
    const { value, done } = await this.#lines.next();
    return done ? null : value;
  }

  close(): void {
    this.#interface.close();
  }
}
