/** What is wrong with a run: a sentence, and the events that show it. */
import { excerpt, type Flight, fail, ms, type Note, type Outcome, valueText } from 'crosscore/exercise';
import type { Decision, Watched } from './runs.ts';
import type { Message } from './solution.ts';

/** Longer than a write and the next heartbeat take. */
const SOON_MS = 500;

type Verdict = (run: Watched) => Outcome | null;

/** `null`: the run is as it should be. */
export const mistakeIn: Verdict = (run) =>
  nonsense(run) ?? falseAlarm(run) ?? trespass(run) ?? damage(run) ?? standstill(run);

function failed(
  { nodes, trace, faults }: Watched,
  sentence: string,
  isShown: (event: Flight<Message> | Note) => boolean = () => false,
): Outcome {
  const { flights, notes } = excerpt(trace, trace.flights.filter(isShown));
  const shown = { flights, notes: trace.notes.filter((note) => isShown(note) || notes.includes(note)) };
  const hasStory = shown.flights.length + shown.notes.length > 0;
  return fail(sentence, hasStory ? { nodes, trace: shown, faults } : undefined);
}

/** The supervisor's or the store's state makes no sense. */
const nonsense: Verdict = (run) => {
  if (run.leases.length === 0) return failed(run, "The supervisor's state.lease has never had a holder.");
  const lease = run.leases.find(({ holder }) => !run.workers.includes(holder));
  if (lease)
    return failed(
      run,
      `At ${ms(lease.atMs)} the supervisor gave the lease to ${valueText(lease.holder)}, which is no worker. What if all of them are silent?`,
    );
  const strange = run.accepted.find(({ decision }) => !decision);
  return strange
    ? failed(run, `Expected a message from a worker in the store's state.written, found ${valueText(strange.written)}.`)
    : null;
};

/** The supervisor suspects a worker that it has heard within the timeout. */
const falseAlarm: Verdict = (run) => {
  const { leases, trace, timeoutMs } = run;
  for (const [nth, { holder: next, atMs }] of leases.slice(1).entries()) {
    const { holder } = leases[nth];
    const beats = trace.flights.filter(
      ({ from, to, arrivedMs }) =>
        from === holder &&
        to === 'supervisor' &&
        arrivedMs !== null &&
        arrivedMs < atMs &&
        arrivedMs > atMs - timeoutMs,
    );
    if (beats.length === 0) continue;
    const heardMs = Math.max(...beats.map(({ arrivedMs }) => Number(arrivedMs)));
    return failed(
      run,
      `At ${ms(atMs)} the supervisor gave the lease to ${next}, but it had heard from ${holder} at ${ms(heardMs)}, and the timeout is ${ms(timeoutMs)}.`,
      (event) => ('text' in event ? event.atMs === atMs : beats.includes(event)),
    );
  }
  return null;
};

/** A worker writes under a lease of another one. */
const trespass: Verdict = (run) => {
  for (const { written, decision } of run.accepted) {
    const { worker, atMs } = decision as Decision;
    const { holder } = run.leases[written.lease - 1] ?? {};
    if (worker !== holder)
      return failed(run, `${worker} wrote at ${ms(atMs)}, but ${holder ?? 'no worker'} had the lease.`);
  }
  return null;
};

/** A write under an old lease overwrites one under a newer lease. */
const damage: Verdict = (run) => {
  const { accepted, leases, trace } = run;
  const at = accepted.findIndex(({ written }, nth) => nth > 0 && written.lease < accepted[nth - 1].written.lease);
  if (at < 0) return null;
  const [lost, late] = [accepted[at - 1], accepted[at]];
  const { worker, atMs, endsMs } = late.decision as Decision;
  const decided = endsMs ? `${worker}'s lease was still valid when it decided to write,` : `${worker} decided to write`;
  const reason =
    endsMs === undefined || atMs < endsMs
      ? `${decided} at ${ms(atMs)}, but the write arrived ${ms(late.atMs - atMs)} later. No check in ${worker} can prevent that.`
      : `${worker} decided to write at ${ms(atMs)}, although its lease had ended at ${ms(endsMs)}.`;
  const lastBeat = trace.flights.findLast(
    ({ from, message, arrivedMs }) =>
      from === worker &&
      message.type === 'heartbeat' &&
      arrivedMs !== null &&
      arrivedMs < leases[late.written.lease].atMs,
  );
  const values = [lost, late].map(({ written }) => written.value);
  return failed(
    run,
    `At ${ms(late.atMs)} a write from ${worker} under lease ${late.written.lease} overwrote one from ${lost.decision?.worker} under lease ${lost.written.lease}. ${reason}`,
    (event) => {
      if ('text' in event) return event.text.startsWith('gives') || (event.node === worker && event.atMs === atMs);
      return event === lastBeat || (event.message.type === 'write' && values.includes(event.message.value));
    },
  );
};

/** In the end no worker gets anything written. */
const standstill: Verdict = (run) => {
  const { accepted, decisions, leases, faults, trace, heardMs, endMs } = run;
  const lastMs = accepted.at(-1)?.atMs ?? 0;
  if (lastMs > endMs - SOON_MS) return null;
  const { holder, atMs } = leases[leases.length - 1];
  const crash = faults.find((fault) => fault.kind === 'crash' && fault.nodes.includes(holder));
  if (crash?.kind === 'crash') {
    const { nodes, startMs } = crash;
    const heard = heardMs === undefined ? '' : ` The supervisor's state.heardMs is ${valueText(heardMs)}.`;
    const wrong = leases.find((lease) => nodes.includes(lease.holder) && lease.atMs > startMs);
    return failed(
      run,
      wrong
        ? `At ${ms(wrong.atMs)} the supervisor gave the lease to ${wrong.holder}, which had crashed at ${ms(startMs)}.`
        : `${holder} crashed at ${ms(startMs)}, and at ${ms(endMs)} it still has the lease.${heard}`,
      (event) =>
        'text' in event
          ? event.text.startsWith('gives') && event.atMs <= (wrong?.atMs ?? endMs)
          : event.message.type === 'heartbeat' && Math.abs(event.sentMs - startMs) < 150,
    );
  }
  if (!decisions.some(({ worker }) => worker === holder))
    return failed(run, `${holder} has had the lease since ${ms(atMs)}, but has written nothing.`);
  const refused = trace.flights.filter(
    ({ message, arrivedMs }) => message.type === 'write' && Number(arrivedMs) > lastMs,
  );
  return failed(
    run,
    `${holder} has the lease and writes, but the store has accepted ${lastMs > 0 ? `nothing since ${ms(lastMs)}` : 'nothing'}.`,
    (event) => refused.slice(0, 3).includes(event as Flight<Message>),
  );
};
