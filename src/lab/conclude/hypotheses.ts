/** The verdicts on a lab’s hypotheses. */

import { IDLE_MACHINE, isBusy, isDistorted } from '../../results/caveats/disturbance.ts';
import type { Claim, Figure } from '../../results/format/schema.ts';
import { figureName, isInside, isOutside } from '../../results/text/figure-text.ts';
import { type Cells, cellsOf, claimSentence } from '../../results/text/words.ts';
import type { LabSpec } from '../spec.ts';
import { type ClaimSpec, notModelledIn, REAL_MACHINE } from './claims.ts';
import { isRequired, weigh, widerRun } from './evidence.ts';
import type { Findings } from './findings.ts';

export function claimsOf(found: Findings, { sections }: LabSpec): Claim[] {
  const cells = cellsOf(found.record);
  return sections.flatMap(({ id, claims = [] }) => claims.map((spec) => decide(found, id, spec, cells)));
}

/** `held`: every interval keeps its bounds; `did not hold`: one lies outside as a whole. */
export function verdictOf(figures: readonly Figure[]): Claim['verdict'] {
  const required = figures.filter(isRequired);
  if (required.some(isOutside)) return 'did not hold';
  return required.length > 0 && required.every(isInside) ? 'held' : 'undecided';
}

/** @param home - the section beside which the claim is declared. */
export function decide(found: Findings, home: string, spec: ClaimSpec, cells: Cells): Claim {
  const { id, title, law, lacks, needs: decisive, holds } = spec;
  const notModelled = notModelledIn(found, spec, typeof holds === 'function' ? [] : holds.filter(({ is }) => is));
  const machine = notModelled ? REAL_MACHINE : lacks?.(found);
  const weighed = machine === undefined ? weigh(found, home, holds) : { figures: [], lacks: machine };
  // Figures that are there for comparison decide nothing alone.
  const figures = weighed.figures.some(isRequired) ? weighed.figures : [];
  const hasIntervals = figures.filter(isRequired).every(({ low, high }) => low !== null || high !== null);
  const isTimed = figures.some(
    ({ cells: ids }) => ids.length === 0 || ids.some((id) => !cells.get(id)?.simulatedNetwork),
  );
  const isDisturbed =
    isBusy(found.record) || figures.filter(isRequired).some((figure) => isDistorted(figure, found.record));
  const lacking = weighed.lacks ?? (isTimed && isDisturbed ? IDLE_MACHINE : undefined);
  const verdict = lacking === undefined ? verdictOf(figures) : 'undecided';
  const open = verdict === 'undecided' ? decisive : undefined;
  const needs = lacking ?? (hasIntervals ? open : widerRun(found));
  const evidence = Object.fromEntries(
    uniqueNames(figures, cells).map((name, at) => [name, Number(figures[at].estimate.toPrecision(4))]),
  );
  const why = { ...(needs && { needs }), ...(notModelled && { notModelled }) };
  const claim = { id, title, law, verdict, sentence: '', evidence, figures, ...why };
  return { ...claim, sentence: claimSentence(claim, cells) };
}

/** A name that occurs again has its cells with it. */
function uniqueNames(figures: readonly Figure[], cells: Cells): string[] {
  const names = figures.map((figure) => figureName(figure, cells));
  return names.map((name, at) => (names.indexOf(name) === at ? name : `${name} (${figures[at].cells.join(' / ')})`));
}
