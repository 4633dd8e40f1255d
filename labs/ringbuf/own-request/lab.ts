/** `lab:ringbuf ./request.js`: three ways to have workers answer a user's requests, without a pause or at a fixed rate. */
import { closedLoopFor, openLoopFor } from '../../../bench/requests/loops.ts';
import { type CallSpec, type LabSpec, type RequestFile, type SectionFor, sectionFor } from '../../../src/lab.ts';
import { subjectName } from '../../../src/results/text/subject-name.ts';
import { adviceOnRequests } from './advice.ts';
import { AT_RATE, inFlightText, MANY_IN_FLIGHT, NO_PAUSE } from './cases.ts';
import { overBaseline } from './findings.ts';
import { tablesFor } from './tables.ts';

/** Garbage collection is a part of a request's cost, and a shorter trial may have none. */
const TRIAL_MS = 250;

export function ownRequestLab(file: RequestFile): LabSpec {
  const { name, hash, ways } = file;
  const measured = file.named ?? ways.map(({ spec }) => spec.name);
  const common = {
    subjects: (way: CallSpec): boolean => measured.includes(way.name),
    // A way starts its own workers, which would inherit the one CPU of a pinned caller.
    sites: () => [{ policy: 'none' }],
  } satisfies Partial<SectionFor<'call'>>;
  const [withoutPause, atRate] = [NO_PAUSE, AT_RATE].map((section) => [overBaseline(section)]);
  return {
    name: 'own-request',
    title: name,
    question: `Which way is best for the requests of ${name}?`,
    threads: () => [2],
    defaultBudgetS: () => 40,
    isUnpinned: true,
    own: {
      subjects: ways,
      scenarios: [closedLoopFor(NO_PAUSE, file), openLoopFor(AT_RATE, file)].map(({ path, spec }) => ({
        path,
        inputHash: hash,
        spec: { ...spec, preferredTrialMs: TRIAL_MS },
      })),
    },
    experiment: { added: measured, named: [] },
    overview: { tables: tablesFor(file), recommend: (found) => adviceOnRequests(found, file), ranksByTime: false },
    sections: [
      sectionFor('call', {
        ...common,
        id: NO_PAUSE,
        title: 'Without a pause',
        question: 'How long does one request after the other take, and how many can the workers answer in a second?',
        setup: 'A caller sends the next request as soon as a reply arrives.',
        scenario: NO_PAUSE,
        sweep: () => [{ inFlight: 1 }, { inFlight: MANY_IN_FLIGHT }],
        label: ({ inFlight }, way) => `${subjectName(way.name)}, ${inFlightText(inFlight)}`,
        views: ['strategies'],
        takeaways: withoutPause,
        workload: { takeaways: withoutPause, views: ['strategies'], title: () => 'Without a pause' },
      }),
      sectionFor('call', {
        ...common,
        id: AT_RATE,
        title: 'At a fixed rate',
        question: 'How much CPU time does a request cost, and how long does its reply take?',
        setup:
          'Requests arrive in the caller’s event loop on a fixed schedule, whether or not earlier ones have been answered.',
        scenario: AT_RATE,
        onRequest: true,
        views: ['load'],
        takeaways: atRate,
        workload: { takeaways: atRate, views: ['load'], title: () => 'At a fixed rate' },
      }),
    ],
  };
}
