/** The process in which the user's code runs. It answers one request of the lab at a time. */

import { requestFullSpeed } from '../../../machine/threads/full-speed.ts';
import type { Reply, Request } from '../protocol.ts';
import { LoadError } from './load.ts';
import { probeModule } from './probe.ts';
import { thrownReason } from './thrown-reason.ts';
import { Trials } from './trials.ts';
import { end, setTimeoutS, startWatchdog } from './watchdog.ts';

const send = process.send?.bind(process) as (reply: Reply) => void;
delete process.send; // servers that find it report to their supervisor

let trials: Trials;

/** Node.js delivers each request through `process.nextTick`, so a module's fake one is removed between requests. */
const realNextTick = process.nextTick;
let moduleNextTick = realNextTick;

// Not on macOS, where the request is per thread and would favour the plain loop over the libraries' threads.
if (process.platform === 'win32') requestFullSpeed();
startWatchdog();
process.on('disconnect', () => end());
process.on('message', async ({ timeoutS, ...request }: Request & { timeoutS: number }) => {
  setTimeoutS(timeoutS);
  process.nextTick = moduleNextTick;
  const reply = await answer(request).then(
    (value): Reply => ({ value }),
    (error): Reply => ({ error: thrownReason(error), isLoadError: error instanceof LoadError }),
  );
  moduleNextTick = process.nextTick;
  process.nextTick = realNextTick;
  setTimeoutS(0);
  send(reply);
});

async function answer(request: Request): Promise<unknown> {
  if (request.type === 'trial') return trials.run(request.variant, request.durationMs);
  if (request.type === 'release') return trials.release(request.variant);
  const work = await probeModule(request.options);
  trials = new Trials(work);
  return work.probe;
}
