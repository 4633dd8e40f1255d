/** The log that the threads of the profiled program write (preload/), one JSON object per line. */
import { closeSync, openSync, readSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import type { SourceMapInput } from '@jridgewell/trace-mapping';
import { writeWhole } from '../../io/write.ts';

/** What the preload reads from the environment variable CROSSCORE_PROFILE. */
export interface Settings {
  /** The path of the log. Its folder also gets the samples. */
  readonly log: string;
  readonly sampleUs: number;
  /** It is empty unless the program shares the profiler's terminal. */
  readonly heldSignals: readonly HeldSignal[];
}

/**
 * An empty file beside the log. `stopping`: the profiler has begun to stop the program. `released`: it lets the program shut
 * down. `SIGINT-PID`: the next such signal of that process is not from the terminal.
 */
export type Marker = 'stopping' | 'released' | `${HeldSignal}-${number | undefined}`;

/** A signal that a terminal sends to the profiler and the program at once. */
export type HeldSignal = 'SIGINT' | 'SIGHUP';

/** A call of a function of preload/state.cjs. An empty request only disconnects, since Node.js warns if it exits with a session. */
export interface Request {
  readonly everywhere?: string;
  readonly inMain?: string;
}

/** Lines and columns count from 0, as in V8's profiles. */
export interface Position {
  readonly lineNumber: number;
  readonly columnNumber: number;
}

/** A function, by where it begins in the code that ran. */
export interface Frame extends Position {
  readonly functionName: string;
  readonly url: string;
}

export interface CallFrame extends Frame {
  /** The position that the function has reached. */
  readonly call: Position;
}

export interface KernelThread {
  readonly tid: number;
  readonly ranMs: number;
  readonly waitedMs: number;
  /** The threads that a process has before the program runs. Besides its main thread, they are V8's. */
  readonly earlierTids: readonly number[];
}

interface Origin {
  readonly pid: number;
  readonly threadId: number;
  readonly atMs: number;
}

export interface ThreadEvent extends Origin {
  readonly type: 'thread';
  readonly ppid: number;
  readonly script?: string;
  /** Whether Node.js has started it, to run module hooks. */
  readonly isInternal: boolean;
  /** Without one, a thread has no samples and cannot be asked where it is. The runner of `node --test` has none. */
  readonly hasInspector: boolean;
  readonly kernel?: KernelThread;
}

/** An object of the library at which a thread waits. */
export interface AwaitedObject {
  readonly kind: string;
  readonly id: number;
  readonly isBlocking: boolean;
  /** The ids of the threads that hold it. */
  readonly holders: readonly number[];
}

/** A thread's answer when the program is stopped. */
export interface StateEvent extends Origin {
  readonly type: 'state';
  readonly round: number;
  readonly frames: readonly CallFrame[];
  /** Whether the thread is blocked in `Atomics.wait`. */
  readonly isInWait: boolean;
  /** Whether it may be between two waits of one blocking call. */
  readonly mayRetryWait: boolean;
  /** Whether it is in `execSync` or its like. */
  readonly isAwaitingProcess: boolean;
  readonly objects: readonly AwaitedObject[];
  readonly pendingAsyncWaits: number;
  /** What keeps its event loop alive, in the names of Node.js. */
  readonly resources: readonly string[];
  /** Whether the program listens for the signal that stops it. */
  readonly handlesSignal: boolean;
}

export interface MessageCounts {
  readonly sent: number;
  readonly received: number;
  /** The sent messages that were not the first to their port or process. */
  readonly followUps: number;
  /** The follow-ups that were sent when all earlier ones were answered. */
  readonly sentAlone: number;
  /** The most messages that went to one port or process. */
  readonly toBusiest: number;
  /** The most `message` listeners that a port, worker or process had when a message was sent to it. */
  readonly maxListeners: number;
  /** The time from answers until a timer or I/O brought a task. The longest wait is left out. */
  readonly arrivalWaitMs: number;
}

/** A thread logs this whenever it saves samples. */
export interface ProgressEvent extends Origin {
  readonly type: 'progress';
  readonly isLast: boolean;
  readonly messages: MessageCounts;
  readonly kernel?: KernelThread;
}

type Event =
  | ProgressEvent
  | (Origin & { readonly type: 'finished' })
  | (Origin & { readonly type: 'listen' })
  | ThreadEvent
  | StateEvent
  | (Origin & { readonly type: 'error'; readonly message: string; readonly className: string })
  | (Origin & { readonly type: 'watchdog'; readonly kernel?: KernelThread })
  | (Origin & { readonly type: 'worker'; readonly workerId: number; readonly frames: readonly CallFrame[] })
  | (Origin & {
      readonly type: 'process';
      readonly childPid?: number;
      readonly file: string;
      readonly frames?: readonly CallFrame[];
    })
  | (Origin & { readonly type: 'call'; readonly activity: string; readonly frames: readonly CallFrame[] })
  | (Origin & { readonly type: 'source-map'; readonly url: string; readonly map: SourceMapInput });

/** The events by their type, each in the order of time. */
export type Events = { readonly [Type in Event['type']]: Extract<Event, { type: Type }>[] };

/** Reads the log while it grows. */
export class EventLog {
  readonly events: Events = {
    thread: [],
    progress: [],
    state: [],
    finished: [],
    listen: [],
    error: [],
    watchdog: [],
    worker: [],
    process: [],
    call: [],
    'source-map': [],
  };
  readonly #path: string;
  readonly #file: number;
  readonly #buffer = Buffer.allocUnsafe(2 ** 16);
  readonly #decoder = new StringDecoder();
  readonly #mappedUrls = new Set<string>();
  #unfinishedLine = '';
  #requests = 0;

  constructor(path: string) {
    this.#path = path;
    this.#file = openSync(path, 'w+');
  }

  update(): void {
    for (let length = this.#read(); length > 0; length = this.#read()) {
      const lines = this.#decoder.write(this.#buffer.subarray(0, length)).split('\n');
      lines[0] = this.#unfinishedLine + lines[0];
      this.#unfinishedLine = lines.pop() ?? '';
      for (const line of lines) this.#add(line);
    }
  }

  /** The watchdog of each process carries it out. */
  request(request: Request): void {
    writeWhole(`${this.#path}.request-${this.#requests++}`, JSON.stringify(request));
  }

  mark(name: Marker): void {
    writeWhole(`${this.#path}.${name}`, '');
  }

  close(): void {
    closeSync(this.#file);
  }

  #read(): number {
    return readSync(this.#file, this.#buffer);
  }

  #add(line: string): void {
    let event: Event;
    try {
      event = JSON.parse(line);
    } catch {
      return; // a killed process or a full disk has cut the line
    }
    if (event.type === 'source-map') {
      if (this.#mappedUrls.has(event.url)) return; // each thread sends its own copy
      this.#mappedUrls.add(event.url);
    }
    (this.events[event.type] as Event[]).push(event);
  }
}

export function threadKey({ pid, threadId }: Pick<Origin, 'pid' | 'threadId'>): string {
  return `${pid}.${threadId}`;
}
