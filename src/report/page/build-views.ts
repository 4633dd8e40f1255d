/** The views of a section, as both a lab's report and a suite's summary show them. */
import type { LabResult } from '../../results/format/schema.ts';
import { hasEnoughForCurve } from '../../results/values/series.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { muteSeries } from '../charts/mute-series.ts';
import { shadeRows } from '../charts/shade-rows.ts';
import { type Lead, sectionOf } from './lead.ts';
import { anchor, type Shown } from './section.ts';
import { loadView } from './view-folder.ts';

/** Omits the views that have nothing to show. `drawView` adds the pictures. */
export async function buildViews(record: LabResult, summary: SectionSummary, lead: Lead): Promise<Shown[]> {
  const { section } = summary;
  const marked = section.id === sectionOf(lead, record) ? (record.highlight?.cells ?? []) : [];
  const named = await Promise.all(section.views.map(loadView));
  const companions = await Promise.all(named.flatMap(({ companions = [] }) => companions).map(loadView));
  const cases = await loadView('cases');
  return [...new Set([...named, ...companions])]
    .map((view): Shown => {
      const { name, title, isCurve, isDiagnostic = false, isSupporting = false } = view;
      const built = muteSeries(shadeRows(view.build(record, section, summary), summary, marked), summary, record);
      const result =
        isCurve && !hasEnoughForCurve(summary)
          ? { ...built, chart: cases.build(record, section, summary).chart }
          : built;
      return { id: `${anchor(section.id)}-${name}`, title, isDiagnostic, isSupporting, result, image: null };
    })
    .filter(({ result }) => result.chart !== null || result.table !== null);
}
