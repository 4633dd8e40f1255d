/** One node under test: a process in a group of its own, so that all that it starts ends with it. */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';

/** The node has broken the protocol, or stopped. */
export class NodeFailure extends Error {
  override name = 'NodeFailure';
  readonly node: string | null;

  constructor(node: string | null, sentence: string) {
    super(sentence);
    this.node = node;
  }
}

class CannotStart extends Error {
  override name = 'CannotStart';
}

const MIB = 2 ** 20;
const [MAX_LINE, MAX_UNREAD, MAX_LOG] = [16 * MIB, 64 * MIB, MIB];
/** A process that has left the group can keep the pipes open. */
const DRAIN_MS = 2000;
const HAS_GROUPS = process.platform !== 'win32';
const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'it was not found. Give a path such as ./node.py, or the interpreter first',
  EACCES: 'it is not executable. Run chmod +x on it, or give the interpreter first',
};

export class NodeProcess {
  readonly #name: string;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #fail: (error: Error) => void;
  readonly #closed: Promise<unknown>;
  #log = '';
  #hasExited = false;

  constructor(
    name: string,
    [program, ...args]: readonly string[],
    cwd: string,
    onLine: (line: string) => void,
    fail: (error: Error) => void,
  ) {
    this.#name = name;
    this.#fail = fail;
    const cannotStart = ({ code = '', message }: NodeJS.ErrnoException): Error =>
      new CannotStart(`Cannot start ${program}: ${REASONS[code] ?? message}.`);
    try {
      this.#child = spawn(program, args, { cwd, detached: HAS_GROUPS });
    } catch (error) {
      throw cannotStart(error as Error);
    }
    const child = this.#child;
    process.on('exit', this.#kill); // a second Ctrl-C exits at once
    child.on('error', (error) => fail(cannotStart(error)));
    child.stdin.on('error', () => {}); // its exit is reported, or its silence
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.#log += text;
      if (this.#log.length > 2 * MAX_LOG) this.#log = this.#log.slice(-MAX_LOG);
    });
    let rest = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      const lines = text.split('\n');
      lines[0] = rest + lines[0];
      rest = lines.pop()!;
      for (const line of lines) if (line.trim() !== '') onLine(line);
      if (rest.length <= MAX_LINE) return;
      rest = '';
      fail(
        new NodeFailure(name, `${name} printed ${MAX_LINE / MIB} MiB without a newline. End each message with one.`),
      );
    });
    child.on('exit', () => {
      this.#kill();
      this.#hasExited = true;
      setTimeout(() => [child.stdout, child.stderr].map((stream) => stream.destroy()), DRAIN_MS).unref();
    });
    this.#closed = new Promise((resolve) => child.on('close', resolve));
    child.on('close', (code, signal) => {
      process.off('exit', this.#kill);
      const how = signal ? `was ended by ${signal}` : `exited with code ${code}`;
      fail(new NodeFailure(name, `${name} ${how}. A node must run until its standard input ends.`));
    });
  }

  /** The end of what it has written to stderr. */
  get log(): string {
    return this.#log.slice(-MAX_LOG);
  }

  write(line: string): void {
    const { stdin } = this.#child;
    if (stdin.writableLength <= MAX_UNREAD) stdin.write(`${line}\n`);
    else {
      const sentence = `${this.#name} has left ${MAX_UNREAD / MIB} MiB of messages unread: it is stuck, or others flood it.`;
      this.#fail(new NodeFailure(this.#name, sentence));
    }
  }

  async close(): Promise<void> {
    this.#kill();
    await this.#closed;
  }

  readonly #kill = (): void => {
    const { pid } = this.#child;
    // After its exit, the number may belong to another process.
    if (pid === undefined || this.#hasExited) return;
    try {
      process.kill(HAS_GROUPS ? -pid : pid, 'SIGKILL');
    } catch {
      // The group is empty.
    }
  };
}
