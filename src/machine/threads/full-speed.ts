/** Asks Windows and macOS not to trade speed for energy. Measured threads load this, so it imports built-in modules only. */
import { type Koffi, withKoffi } from '../koffi.ts';

/** The calls of timeapi.h and processthreadsapi.h. */
export interface SpeedCalls {
  /** 0 on success. */
  readonly timeBeginPeriod: (ms: number) => number;
  /** `SetProcessInformation(ProcessPowerThrottling)` with PROCESS_POWER_THROTTLING_STATE; 0 on failure. */
  readonly setPowerThrottling: (state: Uint32Array) => number;
}

const PROCESS_POWER_THROTTLING = 4;
const THROTTLING_VERSION = 1;
const EXECUTION_SPEED = 0x1;
const IGNORE_TIMER_RESOLUTION = 0x4;

/** sys/qos.h */
const QOS_CLASS_USER_INTERACTIVE = 0x21;

/** The outcome of this thread's request; `undefined`: none yet. */
let failure: string | null | undefined;

/** koffi unloads a library when it is collected. */
const libraries: unknown[] = [];

/**
 * Call it on the thread that starts and stops measured threads. On Windows, the process gets a 1 ms timer instead of 15.6 ms
 * and no power throttling, until it exits. On macOS, see `raiseQosClass`. Linux needs no request. Never throws.
 *
 * @returns `null`, or why the request failed, as a sentence.
 */
export function requestFullSpeed(): string | null {
  if (process.platform !== 'win32') return raiseQosClass();
  if (failure === undefined) failure = withKoffi((koffi) => unthrottle(loadSpeedCalls(koffi)));
  return failure;
}

/**
 * Call it on each measured thread. On macOS the thread gets the highest QoS class, for which the scheduler prefers
 * performance cores. Elsewhere it does nothing. Never throws.
 *
 * @returns `null`, or why the request failed, as a sentence.
 */
export function raiseQosClass(): string | null {
  if (process.platform !== 'darwin') return null;
  if (failure === undefined)
    failure = withKoffi((koffi) => {
      const setClass = koffi.load(null).func('int pthread_set_qos_class_self_np(unsigned int, int)');
      const code = setClass(QOS_CLASS_USER_INTERACTIVE, 0);
      return code === 0 ? null : `pthread_set_qos_class_self_np failed (error ${code}).`;
    });
  return failure;
}

/** `null`, or what Windows refused. */
export function unthrottle({ timeBeginPeriod, setPowerThrottling }: SpeedCalls): string | null {
  // A mechanism that is in the control mask but not in the state mask is off.
  const turnOff = (mechanisms: number): boolean =>
    setPowerThrottling(Uint32Array.of(THROTTLING_VERSION, mechanisms, 0)) !== 0;
  // Windows 11 ignores the timer request of a process whose window is hidden; Windows 10 does not know that flag.
  const isUnthrottled = turnOff(EXECUTION_SPEED | IGNORE_TIMER_RESOLUTION) || turnOff(EXECUTION_SPEED);
  if (timeBeginPeriod(1) !== 0) return 'timeBeginPeriod refused a 1 ms timer.';
  return isUnthrottled ? null : 'SetProcessInformation refused to turn power throttling off.';
}

function loadSpeedCalls(koffi: Koffi): SpeedCalls {
  const [kernel32, winmm] = [koffi.load('kernel32.dll'), koffi.load('winmm.dll')];
  libraries.push(winmm);
  const setInformation = kernel32.func('int SetProcessInformation(intptr_t, int, void *, uint32_t)');
  const self = kernel32.func('intptr_t GetCurrentProcess()')();
  return {
    timeBeginPeriod: winmm.func('uint32_t timeBeginPeriod(uint32_t)'),
    setPowerThrottling: (state) => setInformation(self, PROCESS_POWER_THROTTLING, state, state.byteLength),
  };
}
