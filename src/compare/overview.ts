/** Each lab in brief: the geometric mean of its speed ratios, and who is fastest in its main section. */

import { partsOf } from '../results/text/row-label.ts';
import { ONE_PER_CPU } from '../results/text/thread-wording.ts';
import { threadsOf } from '../results/values/case-roles.ts';
import { type Contender, contendersOf } from './fastest.ts';
import { meansOf } from './means.ts';
import type { LabOverview, Ranking } from './schema.ts';
import { type ComparedCase, type ComparedSection, isControl, situationOf } from './sections.ts';
import { unequalWorkIn } from './unequal-work.ts';

/**
 * @param sides - their number.
 * @param floor - the noise floor: algorithms that differ by less are tied.
 */
export function overviewOf(sections: readonly ComparedSection[], sides: number, floor: number): LabOverview[] {
  return [...Map.groupBy(sections, ({ record }) => record.lab.name)].map(([lab, own]) => {
    const timed = own.filter(({ rows }) => rows.some(({ result }) => result.against.length > 0));
    const fair = timed.filter(({ rows }) => rows.some((row) => unequalWorkIn(row) === undefined));
    const main = mainSection([fair, timed].find(({ length }) => length > 0) ?? own);
    // The second one is a latency, of another operation.
    const { ops } = main.rows[0].cell.metric;
    const second = fair.find(({ rows: [{ cell }] }) => cell.metric.unit === 'ns' && cell.metric.ops !== ops);
    return {
      lab,
      title: own.find(({ record }) => record.lab.title)?.record.lab.title ?? `${lab} lab`,
      ...meansOf(
        own.flatMap(({ rows }) => rows),
        sides,
      ),
      rankings: [main, second ?? []].flat().map((section) => rankingOf(section, floor)),
    };
  });
}

/** The cell that a run's own headline is about. */
function headlineCell({ record: { highlight, advice } }: ComparedSection): string | undefined {
  return highlight?.cells[0] ?? advice?.[0]?.use[0];
}

function mainSection(sections: readonly ComparedSection[]): ComparedSection {
  return (
    sections.find(({ record, section }) => record.highlight?.section === section.id) ??
    sections.find((one) => one.section.cells.includes(headlineCell(one) ?? '')) ??
    sections[0]
  );
}

/** The cases that compete in the section's main situation, in one backend. */
export function competitorsOf(section: ComparedSection): ComparedCase[] {
  const timed = section.rows.filter(({ result }) => result.against.length > 0);
  const rows = [timed.filter((row) => !isControl(row)), timed].find(({ length }) => length > 0) ?? section.rows;
  const inWasm = rows.filter(({ cell }) => cell.backend === 'wasm');
  const anchor =
    rows.find(({ cell }) => cell.id === headlineCell(section)) ??
    inWasm.find(({ role }) => role === ONE_PER_CPU) ??
    inWasm.at(0) ??
    rows[0];
  const situation = situationOf(anchor).join();
  return rows.filter((row) => row.cell.backend === anchor.cell.backend && situationOf(row).join() === situation);
}

function rankingOf(compared: ComparedSection, floor: number): Ranking {
  const rows = fastestFirst(competitorsOf(compared));
  const [first] = rows;
  const contenders = contendersOf(first, compared);
  const sidesOf = Map.groupBy(contenders.flat(), ({ label }) => label);
  const unmatchedLabels = [...sidesOf].flatMap(([label, { length }]) => (length === 1 ? label : []));
  const controls = isControl(first) ? [] : compared.rows.filter(isControl);
  const { unit, ops = 'operations' } = first.cell.metric;
  return {
    section: compared.section.id,
    title: compared.section.title,
    situation: situationOf(first),
    backend: first.cell.backend,
    metric: { unit, ops },
    threads: first.occurrences.map(([one]) => (one ? threadsOf(one.cell) : null)),
    unmatched: unmatchedLabels.length,
    unmatchedLabels,
    controls: [...new Set(controls.map(({ label }) => partsOf(label)[0]))],
    fastest: contenders.map((own) => fastestOf(own, floor)),
    rows: rows.map(({ label, result }) => ({
      label: partsOf(label)[0],
      times: result.sides.map((side) => side?.figure ?? null),
    })),
  };
}

function fastestOf([best, ...others]: readonly Contender[], floor: number): Ranking['fastest'][number] {
  if (!best) return null;
  const tied = others.filter(
    ({ label, time }) => label !== best.label && time.estimate <= best.time.estimate * (1 + floor),
  );
  return { label: best.label, time: best.time, from: best.from, ties: [...new Set(tied.map(({ label }) => label))] };
}

/** By their best rank on any side, so that the first few include each side's fastest. */
export function fastestFirst(rows: readonly ComparedCase[]): ComparedCase[] {
  const timeOf = ({ result }: ComparedCase, side: number) => result.sides[side]?.figure?.estimate ?? Number.MAX_VALUE;
  const orders = rows[0].occurrences.map((_, side) => rows.toSorted((a, b) => timeOf(a, side) - timeOf(b, side)));
  return [...new Set(rows.flatMap((_, rank) => orders.map((order) => order[rank])))];
}
