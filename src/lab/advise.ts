/** Picks the algorithm to recommend in one situation, from the backend in which the package runs it. */
import type { Backend } from '../contract.ts';
import type { Advice, Figure } from '../results/format/schema.ts';
import { BACKEND_NAMES } from '../results/series-style.ts';
import type { SummaryRow } from '../results/summary.ts';
import { worded } from '../results/thread-wording.ts';
import { isEmpty } from '../results/value.ts';
import type { AdviceSpec } from './claims.ts';
import type { Findings } from './findings.ts';
import type { SectionSpec } from './spec.ts';
import { apiOf, isDefault, usageOf } from './usage.ts';

/** An algorithm whose estimate is further than this behind the fastest is no tie, even if its interval allows one. */
const MAX_TIE_RATIO = 1.25;

/** For a section that ranks imported modules, which run in JavaScript. A simulated run measures it too. */
export const FOR_MODULES = { backends: { wasm: 'thorough' }, views: ['strategies'] } as const;

/** None where there is nothing to choose from. */
export function advise(found: Findings, section: SectionSpec, spec: AdviceSpec): Advice[] {
  const { when, over, prefer, note, api = apiOf(section.kind), runsIn, ...rows } = spec;
  const needed = runsIn ?? (api === 'object' ? 'wasm' : 'js');
  for (const backend of [needed, needed === 'js' ? 'wasm' : 'js'] as const) {
    const ranked = found
      .select({ ...rows, take: 'each' }, section.id, backend)
      .filter(({ cell }) => !cell.trials.some(isEmpty));
    const [usual] = found.select({ ...rows, subjects: over }, section.id, backend);
    if (!ranked.some((row) => row !== usual) || (ranked.length < 2 && !usual)) continue;
    const { chosen, ties, inconclusive, slower } = choose(found, ranked, prefer);
    const use = [chosen, ...ties, ...inconclusive];
    const rivals = usual && !use.includes(usual) ? [usual, ...slower] : slower;
    const subject = found.subject(chosen);
    const usage = usageOf(subject, chosen.cell, api);
    const notes = [note?.(subject), usage && backendNote(chosen, runsIn ?? usage.backend)].filter(Boolean);
    return [
      {
        section: section.id,
        use: use.map(({ cell }) => cell.id),
        gain: gainOf(found, chosen, rivals, ranked),
        ...(inconclusive.length > 0 && { inconclusive: inconclusive.map(({ cell }) => cell.id) }),
        ...(when && situation(found, when, chosen)),
        ...(usage && { code: usage.code }),
        ...(notes.length > 0 && { note: notes.join(' ') }),
      },
    ];
  }
  return [];
}

/** The package's default or the preferred algorithm if it ties with the fastest, else the fastest. @param ranked - fastest first. */
function choose(found: Findings, ranked: readonly SummaryRow[], prefer: AdviceSpec['prefer']) {
  const [best, ...others] = ranked;
  // Without an interval nothing is known to be as fast.
  const close = others.filter((row) => (found.ratio(best, row)?.low ?? Number.POSITIVE_INFINITY) <= 1 + found.floor);
  const limit = Math.max(MAX_TIE_RATIO, 1 + found.floor);
  const tied = [best, ...close.filter((row) => (found.ratio(best, row)?.estimate ?? 1) <= limit)];
  const chosen = [isDefault, prefer].flatMap((fits) => tied.filter((row) => fits?.(found.subject(row))))[0] ?? best;
  return {
    chosen,
    ties: tied.filter((row) => row !== chosen),
    inconclusive: close.filter((row) => !tied.includes(row)),
    slower: others.filter((row) => !close.includes(row)),
  };
}

/**
 * Over the first rival that is significantly slower. A rival that is no candidate is reported whatever the outcome, since
 * no ranking says how it compares.
 */
function gainOf(
  found: Findings,
  chosen: SummaryRow,
  rivals: readonly SummaryRow[],
  candidates: readonly SummaryRow[],
): Figure | null {
  const above = 1 + found.floor;
  for (const rival of rivals) {
    const [gain] = found.figure(chosen, rival, { required: { above } });
    if (gain && (gain.low === null || gain.low > above || !candidates.includes(rival))) return gain;
  }
  return null;
}

/** A quick run, a lab's limit or --threads may leave CPUs idle. */
function situation(
  { cpus }: Findings,
  declaredWhen: string,
  { cell }: SummaryRow,
): Pick<Advice, 'when' | 'declaredWhen'> {
  const when = worded(declaredWhen, { hasIdleCpus: cell.threads < cpus }, `${cell.threads} threads`);
  return when === declaredWhen ? { when } : { when, declaredWhen };
}

/** A simulation has no backend to choose. */
function backendNote({ cell }: SummaryRow, runsIn: Backend): string | undefined {
  if (cell.simulated || cell.backend === runsIn) return undefined;
  return `This code runs it in ${BACKEND_NAMES[runsIn]}, where the ranking may differ.`;
}
