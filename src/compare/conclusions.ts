/** What the labs concluded on one side and not on the other. */
import { listed } from '../io/counted.ts';
import type { Cell, LabResult } from '../results/format/schema.ts';
import { worded } from '../results/text/thread-wording.ts';
import { cellsOf, claimSentence, VERDICT_WORDS, verdictWord } from '../results/text/words.ts';
import { threadsOf } from '../results/values/case-roles.ts';
import { cpuUseOf } from './cases.ts';
import type { Side } from './read-sides.ts';
import type { Conclusion } from './schema.ts';

/** The runs of each side. */
type Records = readonly (readonly LabResult[])[];

type IsChanged = (cell: Cell) => boolean;

/**
 * Returns the claims that one side confirms and another refutes. Interrupted runs have too few trials for that.
 *
 * @param isChanged - whether machines ran different code of a cell's algorithm, which may be why they disagree.
 */
export function differingConclusions(sides: readonly Side[], isChanged: IsChanged): Conclusion[] {
  const labs = new Set(sides.flatMap(({ runs }) => runs.map(({ record }) => record.lab.name)));
  return [...labs].flatMap((lab) => {
    const records = sides.map(({ runs }) =>
      runs.map(({ record }) => record).filter((one) => one.complete && one.lab.name === lab),
    );
    return differingClaims(lab, records, isChanged);
  });
}

/** A side has decided a claim if some of its runs have and no two contradict each other. */
function differingClaims(lab: string, sides: Records, isChanged: IsChanged): Conclusion[] {
  const claims = sides.flat().flatMap((record) => record.claims);
  const titles = new Map(claims.toReversed().map(({ id, title }) => [id, title])); // as the first side words them
  return [...titles].flatMap(([id, question]) => {
    const verdicts = sides.map((records) => {
      const all = records.flatMap(({ claims }) => claims.filter((claim) => claim.id === id));
      const decided = all.filter(({ verdict }) => verdict !== 'undecided');
      const words = new Set((decided.length > 0 ? decided : all).map(verdictWord));
      return words.size > 1 ? VERDICT_WORDS.undecided : ([...words][0] ?? null);
    });
    const decidedBy = ({ claims, cells }: LabResult) => {
      const figures = claims.flatMap((claim) => (claim.id === id ? (claim.figures ?? []) : []));
      return cellsNamed(
        cells,
        figures.filter(({ required }) => required).flatMap(({ cells }) => cells),
      );
    };
    const differ = (a: number, b: number) =>
      verdicts[a] === VERDICT_WORDS.held && verdicts[b] === VERDICT_WORDS['did not hold'];
    if (!isContradicted(sides, decidedBy, differ)) return [];
    const all = sides.flat().flatMap((record) => decidedBy(record).map((cell) => ({ cell, record })));
    if (all.some(({ cell }) => isChanged(cell))) return [];
    const evidence = sides.map((records, side) => evidenceOf(id, verdicts[side], records, decidedBy));
    return [{ lab, question: worded(question, cpuUseOf(all)), answers: verdicts, evidence }];
  });
}

/** The measurement, criterion and thread counts of the first run with this verdict. */
function evidenceOf(
  id: string,
  verdict: string | null,
  records: readonly LabResult[],
  decidedBy: (record: LabResult) => readonly Cell[],
): string | null {
  for (const record of records) {
    const claim = record.claims.find((one) => one.id === id && verdictWord(one) === verdict);
    if (!claim) continue;
    const counts = [...new Set(decidedBy(record).map(threadsOf))].sort((a, b) => a - b);
    const parts = [
      claimSentence(claim, cellsOf(record)),
      counts.length > 0 && `Threads: ${listed(counts.map(String))}.`,
      records.length > 1 && `From one of ${records.length} runs.`,
    ];
    return parts.filter(Boolean).join(' ') || null;
  }
  return null;
}

/**
 * Whether two sides differ in what both could have concluded: each has measured all subjects that the other's conclusion
 * rests on.
 */
function isContradicted(
  sides: Records,
  restsOn: (record: LabResult) => readonly Cell[],
  differ: (a: number, b: number) => boolean,
): boolean {
  const measured = sides.map((records) => new Set(records.flatMap(({ cells }) => cells.map(subjectOf))));
  const needed = sides.map((records) => new Set(records.flatMap(restsOn).map(subjectOf)));
  const couldSay = (a: number, b: number) => needed[b].isSubsetOf(measured[a]);
  return sides.some((_, a) => sides.some((_, b) => differ(a, b) && couldSay(a, b) && couldSay(b, a)));
}

/** Machines differ in threads and parameters. */
function subjectOf({ scenario, subject, backend }: Cell): string {
  return JSON.stringify([scenario, subject, backend]);
}

function cellsNamed(cells: readonly Cell[], ids: readonly string[]): Cell[] {
  return ids.flatMap((id) => cells.find((cell) => cell.id === id) ?? []);
}
