/** What happens when a worker dies, which waits keep a process alive, and what memory a thread keeps. */
import { describe, test, vi } from 'vitest';
import { OBSERVERS } from './death-scenarios.ts';
import { inProcess } from './in-process.ts';

const LIFETIMES = new URL('./lifetime-scenarios.ts', import.meta.url);
const DEATHS = new URL('./death-scenarios.ts', import.meta.url);

vi.setConfig({ maxConcurrency: 10 }); // most of the programs only wait

describe.concurrent('in a program', () => {
  test.for([
    ['an idle pool and a logger do not keep hopeless waits alive', 'unrelatedWorkersHideNothing'],
    ['a worker may open an object from a port much later', 'lateOpenerThroughPort'],
    ['streams with a signal wait until it aborts', 'streamsWithSignalsWait'],
    ['the crash of a party fails the others at a barrier', 'crashedPartyIsReported'],
    ['channels that stay almost empty cause few full collections', 'idleChannelsCauseNoCollections'],
    ['creating objects releases no WeakRef', 'weakRefsOfTheProgramHold'],
    ['a default mutex and counter serve a default pool on 192 CPUs', 'defaultsServeEveryCpu'],
    ['waits that nothing can end are rejected once the event loop is empty', 'hopelessWaitsInIdleProgram'],
    ['the main thread may end its own waits much later', 'mainThreadEndsItsOwnWaits'],
    ['a beforeExit listener may end a wait much later', 'beforeExitListenerEndsWait'],
    ['an unreferenced worker may end a wait much later, and beforeExit follows', 'slowUnreferencedWorker'],
    ['a wait for a permit that a worker has kept at process.exit() is rejected', 'workerFinishesWithPermit'],
    ['a slow worker may replace a crashed one at a barrier', 'crashedPartyIsReplaced'],
    ["a worker's death is noticed after removeAllListeners()", 'listenersOfWorkerAreRemoved'],
    ['memory stays level in a thread that never yields', 'callsWithoutYielding'],
    ['dropped objects cause a collection', 'largeRingsAreCollected'],
  ])('%s', ([, scenario]) => inProcess(LIFETIMES, scenario));

  test.for(['finish', 'throw', 'terminate'])('a server waits for the next worker, however late, after %s', (ending) =>
    inProcess(LIFETIMES, 'pauseBetweenWorkersInServer', [ending]),
  );

  test.for([true, false])(
    'the end of a thread that takes no part in a barrier fails no party; it throws: %s',
    (fails) => inProcess(LIFETIMES, 'loaderIsNoParty', [fails]),
  );

  test.for([true, false])('memory stays level with a queue for each task of Piscina; leave(): %s', (leaves) =>
    inProcess(LIFETIMES, 'piscinaTasks', [leaves]),
  );

  test.for(Object.keys(OBSERVERS))('what a dead worker held is released or reported, for %s', (observer) =>
    inProcess(DEATHS, 'observeDeaths', [observer]),
  );
});
