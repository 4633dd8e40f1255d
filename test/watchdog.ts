/** vitest's timeout is a timer in the test's own thread, so it cannot end a test that blocks or loops forever. */
import type { Plugin } from 'vitest/config';
import type { Reporter, TestCase, TestModule, TestProject, Vitest } from 'vitest/node';

/** Counting ticks instead of reading a clock leaves out the time in which the machine or the run was suspended. */
const TICK_MS = 500;
/** vitest's own timeout comes first, because it fails only one test. */
const GRACE_FACTOR = 1.1;

/** Returns how long a file of the project may make no progress, unless one of its tests has a longer timeout. */
type Limit = (project: TestProject) => number;

interface Progress {
  limitMs: number;
  idleMs: number;
  place: string;
}

/** Stops the run when a file hangs. It is a plugin, because `--reporter` replaces the configured reporters. */
export function watchdog(limit: Limit): Plugin {
  return {
    name: 'watchdog',
    configureVitest({ vitest }) {
      const { reporters, inspector } = vitest.config;
      if (inspector.enabled || reporters.some((reporter) => reporter instanceof Watchdog)) return;
      reporters.push(new Watchdog(vitest, limit));
    },
  };
}

class Watchdog implements Reporter {
  readonly #vitest: Vitest;
  readonly #limit: Limit;
  readonly #running = new Map<string, Progress>();
  #timer: NodeJS.Timeout | undefined;

  constructor(vitest: Vitest, limit: Limit) {
    this.#vitest = vitest;
    this.#limit = limit;
  }

  onTestRunStart(): void {
    this.#timer = setInterval(() => this.#tick(), TICK_MS).unref();
  }

  onTestModuleQueued({ relativeModuleId, project }: TestModule): void {
    this.#running.set(relativeModuleId, { limitMs: this.#limit(project), idleMs: 0, place: 'while loading' });
  }

  onTestModuleCollected({ relativeModuleId, project, children }: TestModule): void {
    // A timeout of 0 means none.
    const timeouts = [...children.allTests()].map(({ options }) => options.timeout || Infinity);
    const limitMs = Math.max(this.#limit(project), ...timeouts);
    this.#running.set(relativeModuleId, { limitMs, idleMs: 0, place: 'in its setup or its first tests' });
  }

  onTestCaseReady({ module, fullName }: TestCase): void {
    const progress = this.#running.get(module.relativeModuleId);
    if (progress === undefined) return;
    progress.idleMs = 0;
    // Workers report in batches, so later tests may have started.
    progress.place = `in or soon after '${fullName}'`;
  }

  onTestModuleEnd({ relativeModuleId }: TestModule): void {
    this.#running.delete(relativeModuleId);
  }

  onTestRunEnd(): void {
    clearInterval(this.#timer);
    this.#running.clear();
  }

  #tick(): void {
    for (const [file, progress] of this.#running) {
      progress.idleMs += TICK_MS;
      if (progress.idleMs > GRACE_FACTOR * progress.limitMs) this.#stopRun(file, progress);
    }
  }

  #stopRun(file: string, { place, limitMs }: Progress): void {
    this.#running.clear();
    const message = `${file} hangs ${place}: it made no progress for ${limitMs / 1000} s, so the run was stopped. On a very slow machine, raise TEST_TIMEOUT_MS.`;
    this.#vitest.state.catchError({ name: 'Error', message }, 'Hanging test');
    // As with Ctrl-C, the first request asks the workers to stop, and the second terminates them.
    void this.#vitest.cancelCurrentRun('test-failure');
    void this.#vitest.cancelCurrentRun('test-failure');
  }
}
