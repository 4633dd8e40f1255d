/** `lab:ringbuf ./message.js`: every way that can carry a user's message, at full speed or at a fixed rate. */
import { loopFor, obstacleFor } from '../../../bench/messages/loops.ts';
import {
  counted,
  type LabSpec,
  listed,
  type MessageFile,
  type RingSpec,
  type SectionFor,
  sectionFor,
} from '../../../src/lab.ts';
import { subjectName } from '../../../src/results/text/subject-name.ts';
import { MESSAGE_BATCH, singlyAndInBatches } from '../messages.ts';
import { adviceOnOwnMessage } from './advice.ts';
import { AT_RATE, BATCH_NS, caseName, FULL_SPEED, SECTIONS } from './cases.ts';
import { overPostMessage } from './comparison.ts';
import { tablesFor } from './tables.ts';

/** Garbage collection is a part of a message's cost, and a shorter trial may have none. */
const TRIAL_MS = 250;

export async function ownMessageLab({ name, prepared, hash, shape, ways, named }: MessageFile): Promise<LabSpec> {
  const loops = [
    await loopFor('stream.ts', { name: FULL_SPEED, source: prepared, shape }),
    await loopFor('load.ts', { name: AT_RATE, source: prepared, shape }),
  ];
  const carriers = ways.filter(({ spec }) => obstacleFor(spec, shape) === undefined);
  const measured = named ?? carriers.map(({ spec }) => spec.name);
  const common = {
    subjects: (way: RingSpec): boolean => measured.includes(way.name),
    label: (params, way) => caseName({ subject: way.name, params }, shape),
  } satisfies Partial<SectionFor<'ring'>>;
  const takeaways = [overPostMessage(shape, SECTIONS)];
  return {
    name: 'own-message',
    title: name,
    question: `Which way is best for passing the messages of ${name}?`,
    threads: () => [2],
    defaultBudgetS: () => 40,
    own: {
      subjects: ways,
      scenarios: loops.map(({ path, spec }) => ({
        path,
        inputHash: hash,
        spec: { ...spec, preferredTrialMs: TRIAL_MS },
      })),
    },
    experiment: { added: measured, named: [] },
    overview: {
      tables: tablesFor(name, shape, [...(named ? [] : whyLeftOut(ways, shape)), ...viewNote(shape)]),
      recommend: (found) => adviceOnOwnMessage(found, shape),
      ranksByTime: false,
    },
    sections: [
      sectionFor('ring', {
        ...common,
        id: FULL_SPEED,
        title: 'At full speed',
        question: 'Which way passes the most of these messages into an event loop?',
        setup: 'A producer sends the messages as fast as it can, and a consumer receives them in its event loop.',
        scenario: FULL_SPEED,
        sweep: () => singlyAndInBatches(shape, { batch: 1 }, { batch: MESSAGE_BATCH }),
        views: ['strategies'],
        takeaways,
        workload: { takeaways, views: ['strategies'], title: () => 'At full speed' },
      }),
      sectionFor('ring', {
        ...common,
        id: AT_RATE,
        title: 'At a fixed rate',
        question: 'How much CPU time does a message cost, and how long does it take to arrive?',
        setup: 'A producer sends the messages on a fixed schedule, and a consumer receives them in its event loop.',
        scenario: AT_RATE,
        onRequest: true,
        sweep: () => singlyAndInBatches(shape, { batchNs: 0 }, { batchNs: BATCH_NS }),
        views: ['load'],
        takeaways,
        workload: { takeaways, views: ['load'], title: () => 'At a fixed rate' },
      }),
    ],
  };
}

function viewNote({ meanBytes, meanSurplusBytes = 0 }: MessageFile['shape']): string[] {
  if (meanSurplusBytes <= meanBytes) return [];
  return [
    `postMessage copies the whole buffer behind a view, which adds ${counted(meanSurplusBytes, 'byte')} to a single message. ` +
      'Sending new Uint8Array(view) avoids that.',
  ];
}

function whyLeftOut(ways: MessageFile['ways'], shape: MessageFile['shape']): string[] {
  // Only a buffer can be transferred.
  const expected = ways.filter(({ spec }) => spec.messages?.obstacle !== 'transfer' || shape.hasBuffer);
  const byObstacle = Map.groupBy(expected, ({ spec }) => obstacleFor(spec, shape));
  return [...byObstacle].flatMap(([obstacle, alike]) => {
    const names = listed(alike.map(({ spec }) => subjectName(spec.name)));
    return obstacle === undefined ? [] : `${names} cannot carry this message, because ${obstacle}.`;
  });
}
