/** How the sides were measured differently. None of it prevents a comparison, so each gets a sentence. */

import { counted, listed } from '../../../io/counted.ts';
import { disturbedCases, isBusy } from '../../../results/caveats/disturbance.ts';
import { disturbanceNotice } from '../../../results/caveats/disturbance-notice.ts';
import { isSimulated } from '../../../results/caveats/model-error.ts';
import { differInMethod, METHOD_FACT, METHOD_NOTICE, methodOf } from '../../../results/format/method.ts';
import type { Cell, LabResult } from '../../../results/format/schema.ts';
import { paramText } from '../../../results/text/param-text.ts';
import { POWER_LIMITS } from '../runs/power-limits.ts';
import type { Side } from '../runs/read-sides.ts';
import { differInSetup, setupOf } from './cases.ts';
import { type Occurrence, recordsByLab } from './match-cells.ts';
import { whyLeftOut } from './means.ts';
import type { Place } from './plan-tables.ts';
import type { ComparedSection } from './sections.ts';

/** Values are listed in the order of the sides. */
export function setupNotes(sides: readonly Side[], places: readonly Place[]): string[] {
  const labs = [...new Set(places.map(({ record }) => record.lab.name))];
  const records = sides.map((side) => labs.map((lab) => recordsByLab(side).get(lab) ?? []));
  /** Nothing unless the sides differ within a lab: labs have settings of their own. */
  const differing = (name: string, settingOf: (record: LabResult) => string | []) => {
    const texts = labs.flatMap((lab, at) => {
      const settings = records.map((side) => eitherOf(side[at].flatMap(settingOf)));
      if (new Set(settings.filter(Boolean)).size < 2) return [];
      return { lab, text: settings.map((one) => one || '–').join(' against ') };
    });
    return [...Map.groupBy(texts, ({ text }) => text)].map(([text, own]) => {
      const where = own.length < labs.length ? ` in ${listed(own.map(({ lab }) => lab))}` : '';
      return `${name}${where}: ${text}.`;
    });
  };
  return [
    ...differing('The presets differ', ({ config }) => config.effort),
    ...differing('The trial lengths differ', (record) => (isSimulated(record) ? [] : `${record.config.trialMs} ms`)),
    ...differing('The kinds of trials differ', (record) =>
      isSimulated(record) ? [] : isSliced(record) ? 'sliced' : 'uninterrupted',
    ),
    ...differing('The versions of crosscore differ', ({ lab }) => lab.version),
    ...caseNotes(places),
  ];
}

function eitherOf(values: readonly string[]): string {
  return [...new Set(values)].sort().join(' or ');
}

/** What may explain all differences in these cases. @param sides - the compared runs of each. */
export function setupWarnings(
  sides: readonly (readonly LabResult[])[],
  titles: readonly string[],
  cells: readonly Cell[] = sides.flat().flatMap((run) => run.cells),
): string[] {
  const disturbed = sides.flatMap((runs, side) => {
    const run = runs.find(isBusy) ?? runs.find((own) => disturbedCases(own).some((cell) => cells.includes(cell)));
    return run ? { run, title: titles[side] } : [];
  });
  // One notice for the busy sides, and one for those that were disturbed less.
  const disturbances = [...Map.groupBy(disturbed, ({ run }) => isBusy(run)).values()].map(
    ([{ run, title }, ...others]) => {
      const also = others.length > 0 ? ` This also affects ${listed(others.map((one) => one.title))}.` : '';
      return `${title}, a run of ${run.lab.name}: ${disturbanceNotice(run)}${also}`;
    },
  );
  const methods = new Set(sides.map((runs) => eitherOf(runs.flatMap((run) => methodOf(run) ?? []))).filter(Boolean));
  const method = `${METHOD_FACT}: ${[...methods].join(' against ')}. ${METHOD_NOTICE}`;
  const interruptions = sides.flatMap((runs, side) => {
    const labs = new Set(runs.filter(({ complete }) => !complete).map(({ lab }) => lab.name));
    if (labs.size === 0) return [];
    return `${titles[side]}: a run of ${listed([...labs])} was interrupted, so it may lack cases and trials. Record it again.`;
  });
  const power = POWER_LIMITS.flatMap(({ phrase, appliesTo }) => {
    const limited = titles.filter((_, side) => sides[side].some(appliesTo));
    return limited.length > 0 ? `${listed(limited)} ran ${phrase}, which can slow the CPUs.` : [];
  });
  const otherMethod = differInMethod(sides.flat(), cells) ? [method] : [];
  return [...disturbances, ...power, ...interruptions, ...otherMethod];
}

/** A sentence for each reason why no mean includes some cases. */
export function leftOutNotes(sections: readonly ComparedSection[]): string[] {
  const found = sections.flatMap(({ section, rows }) =>
    rows.flatMap((row) => {
      const reason = whyLeftOut(row);
      return reason === undefined ? [] : { reason, title: `“${section.title}”`, result: row.result };
    }),
  );
  return [...Map.groupBy(found, ({ reason }) => reason)].map(([reason, where]) => {
    // Sections share cells.
    const cases = new Set(where.map(({ result }) => result)).size;
    const titles = new Set(where.map(({ title }) => title));
    return `${reason}, so the means leave out ${counted(cases, 'case')} of ${listed([...titles])}.`;
  });
}

function isSliced({ cells }: LabResult): boolean {
  return cells.some(({ trials }) => trials.some(({ slices }) => slices !== undefined));
}

/** One sentence for each way in which matching cases differ, with the sections that it applies to. */
function caseNotes(places: readonly Place[]): string[] {
  const found = places.flatMap(({ section, rows }) =>
    rows.flatMap(({ occurrences, plan }) => {
      const firsts = occurrences.flatMap((side) => side.slice(0, 1));
      const bySide = (text: (one: Occurrence) => string) =>
        occurrences.map(([one]) => (one ? text(one) : '–')).join(' against ');
      const setup = ({ cell, record }: Occurrence) => setupOf(cell, record);
      const params = differingParams(firsts)
        .filter((name) => !plan.sizedToMachine.includes(name))
        .map((name) => bySide(({ cell: { params } }) => (name in params ? paramText(name, params[name]) : 'not set')));
      const texts = differInSetup(occurrences) ? [bySide(setup), ...params] : params;
      return texts.map((text) => ({ title: `“${section.title}”`, text }));
    }),
  );
  return [...Map.groupBy(found, ({ text }) => text)].map(([text, where]) => {
    const titles = [...new Set(where.map(({ title }) => title))];
    const more = titles.length > MAX_NAMED ? [titles[0], `${titles.length - 1} other sections`] : titles;
    return `${listed(more)}: ${text}.`;
  });
}

const MAX_NAMED = 3;

/** The parameters that not all of these cells have the same value of, besides the threads. */
export function differingParams(all: readonly Pick<Occurrence, 'cell'>[]): string[] {
  const names = new Set(all.flatMap(({ cell }) => Object.keys(cell.params)));
  return [...names].filter((name) => name !== 'threads' && new Set(all.map(({ cell }) => cell.params[name])).size > 1);
}

/** CI jobs run on whatever hardware is free. `null`: all runs of the side had the same. */
export function mixedHardware({ from, runs }: Side): string | null {
  const describe = ({ cpu, topology }: LabResult['machine']) =>
    `${cpu.model ?? 'unknown CPU'} with ${topology.cpus} CPUs`;
  const kinds = new Set(runs.map(({ record }) => describe(record.machine)));
  return kinds.size < 2
    ? null
    : `The runs in ${from} were merged, but their hardware differs: ${[...kinds].join('; ')}.`;
}
