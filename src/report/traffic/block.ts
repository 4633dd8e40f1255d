/** The part of a report that shows simulated cache-line transfers. */
import { type Html, html } from '../../io/html/html.ts';
import type { LabResult, TrafficDiagram } from '../../results/format/schema.ts';
import { colourClass, DIAGRAM_SHEET, diagramHeightPx, drawDiagram, lineNames } from './diagram.ts';
import { countsText, legend, missNotice, operationName, scaleText, textAlternative } from './wording.ts';

export const TRAFFIC_SHEETS = [DIAGRAM_SHEET, new URL('block.css', import.meta.url)];

/** Returns `false` for a run without diagrams. @param chart - it follows them. */
export function renderTraffic(record: LabResult, chart?: Html): Html | false {
  const diagrams = record.traffic?.diagrams ?? [];
  if (diagrams.length === 0) return false;
  const entries = legend(record, diagrams).map(
    ({ symbol, style, meaning }) => html`<span><span class="${style}">${symbol}</span> ${meaning}</span> `,
  );
  return html`<div class="traffic">
<p>${scaleText(diagrams[0])}</p>
<p class="entries">${entries}</p>
${diagrams.map((diagram) => renderFigure(record, diagram, diagrams))}
${chart}
</div>`;
}

function renderFigure(record: LabResult, diagram: TrafficDiagram, all: readonly TrafficDiagram[]): Html {
  const operation = operationName(record, diagram);
  const lines = lineNames([diagram]).map(
    (line) => html`<span><b class="${colourClass(lineNames(all).indexOf(line))}">→</b> ${line}</span> `,
  );
  const counts = countsText(record, diagram);
  const notice = missNotice(record, diagram);
  return html`<figure data-title="Cache-line transfers of ${diagram.name}, simulated">
<figcaption><p class="entries"><b>${diagram.name}</b> ${counts && html`<span>${counts}</span>`} ${lines}</p>
${notice && html`<p class="notice">${notice}</p>`}<p>${diagram.caption}</p></figcaption>
<svg height="${diagramHeightPx(diagram)}" role="img" aria-label="${textAlternative(diagram, operation)}">${drawDiagram(diagram, all)}</svg>
</figure>\n`;
}
