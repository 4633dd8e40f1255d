/** What to use for which message, as the table of messages shows it. */
import { EXAMPLES, type ExampleName } from '../../bench/messages/examples.ts';
import { trafficOf } from '../../bench/messages/loops.ts';
import { canAdvise } from '../../src/lab/conclude/interrupted.ts';
import {
  type Findings,
  listed,
  type MessageWay,
  type Params,
  paramText,
  pick,
  type RingSpec,
  type SummaryRow,
} from '../../src/lab.ts';
import type { Choice } from '../../src/results/format/schema.ts';
import { MAX_TIE_RATIO } from '../../src/results/values/contest.ts';
import { MESSAGE_BATCH, sectionsFor, wayName } from './messages.ts';
import { isLibraryWay, isPosted } from './subjects.ts';

/** What each of the table's messages stands for, and one like it. The advice prints the code for the first. */
const ADVISED: Readonly<Record<ExampleName, { readonly kind: string; readonly code: string }>> = {
  'log-records': { kind: 'objects and strings', code: "{ level: 'info', request: { url: '/orders/1' } }" },
  integers: { kind: '32-bit integers', code: '42' },
  'small-records': { kind: 'records of numbers', code: '{ id: 1, time: Date.now(), price: 99.5, size: 10, venue: 3 }' },
  buffers: { kind: 'large buffers of a fixed size', code: 'new Uint8Array(65536)' },
};

interface Contest {
  readonly message: ExampleName;
  /** The fastest of the library's ways. */
  readonly best: SummaryRow;
  readonly posted: SummaryRow;
  readonly isPostedAsGood: boolean;
}

/** Returns nothing unless the run has compared postMessage with another way. */
export function adviceOnMessages(found: Findings): Choice | undefined {
  // These are single messages from one producer, unless `--param` has set something else.
  const { params } = found.record.cells.find(({ scenario }) => Object.hasOwn(ADVISED, scenario)) ?? {};
  const contests = params ? contestsOf(found, params) : [];
  if (params === undefined || contests.length === 0 || !canAdvise(found.record, [])) return undefined;

  const chosen = Object.keys(found.record.request.workload?.values ?? {}).map((name) => paramText(name, params[name]));
  const { won = [], tied = [] } = Object.groupBy(contests, ({ isPostedAsGood }) => (isPostedAsGood ? 'tied' : 'won'));
  const byWay = Map.groupBy(won, ({ message, best }) => wayName(best.cell.subject, EXAMPLES[message].shape));
  const uses = [...byWay].map(([way, alike]) => `${way} for ${kindsOf(alike)}`);
  const batches = chosen.length > 0 ? [] : contestsOf(found, { batch: MESSAGE_BATCH });
  const tiedBatches = batches.filter(({ isPostedAsGood }) => isPostedAsGood);
  const ties = [
    ...(tied.length > 0 ? [`for ${kindsOf(tied)}`] : []),
    ...(tiedBatches.length > 0 ? [`for batches of ${kindsOf(tiedBatches)}`] : []),
  ];
  const setting = chosen.length > 0 ? `With ${listed(chosen)}, ` : '';
  const sentences = [
    ...(uses.length > 0 ? [`${setting}${setting ? 'use' : 'Use'} ${joined(uses)}.`] : []),
    ties.length > 0
      ? `${uses.length > 0 ? '' : setting}postMessage is as good ${joined(ties)}.`
      : 'postMessage is slower for these messages.',
  ];
  const { message, best, posted, isPostedAsGood } = won.at(0) ?? contests[0];
  const advised = isPostedAsGood ? posted : best;
  return { sentence: sentences.join(' '), cell: advised.cell.id, code: codeFor(found, advised, message) };
}

function contestsOf(found: Findings, params: Params): Contest[] {
  return (Object.keys(ADVISED) as ExampleName[]).flatMap((message) => {
    const section = sectionsFor(message);
    const [best, posted] = [isLibraryWay, isPosted].map((subjects) => pick(found, { section, subjects, params }));
    const speedup = found.ratio(best, posted);
    return best && posted && speedup
      ? { message, best, posted, isPostedAsGood: speedup.estimate <= MAX_TIE_RATIO }
      : [];
  });
}

function codeFor(found: Findings, row: SummaryRow, message: ExampleName): string {
  const way = (found.subject(row) as RingSpec).messages as MessageWay;
  const { create, send } = way.code(trafficOf(EXAMPLES[message].shape, row.cell.params));
  const { code } = ADVISED[message];
  if (create !== undefined)
    return `import { ${create.name} } from 'crosscore';\n${send(`${create.name}(${create.args})`, code)};`;
  return `const message = ${code};\n${send('new MessageChannel().port1', 'message')};`;
}

function kindsOf(contests: readonly Contest[]): string {
  return listed(contests.map(({ message }) => ADVISED[message].kind));
}

/** The parts have an "and" of their own. */
function joined(parts: readonly string[]): string {
  return parts.length > 1 ? `${parts.slice(0, -1).join(', ')}, and ${parts.at(-1)}` : parts[0];
}
