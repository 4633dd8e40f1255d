/** Renders a failing execution as an HTML page: lanes with steps, and arrows for reads-from and wake-ups. */
import { renderDocument } from '../../io/html/document.ts';
import { type Html, html } from '../../io/html/html.ts';
import type { Failure, TraceStep } from './exploration.ts';
import { failureText } from './failure-text.ts';
import { callText, returnText, stepText } from './step-text.ts';

const LANE = 250;
/** On a phone the lanes stand close together, and all labels in one column beside them. */
const NARROW_LANE = 26;
const LEFT = 48;
const TOP = 34;
const ROW = 26;
/** Characters that fit beside a lane. */
const MOST_CHARACTERS = 34;

/** The rules for it. */
export const DIAGRAM_SHEET = new URL('space-time.css', import.meta.url);

/** @param title "mcs: 3 threads × 1 section". */
export function spaceTimeDiagram(title: string, found: Failure): string {
  const failure = { ...found, sentence: found.publicSentence ?? found.sentence };
  const body = html`<header><h1>${title}</h1><p>${failure.sentence}</p></header>
<main>${executionDiagram(failure)}
<section><h2>As text</h2><pre tabindex="0">${failureText(failure, 6 + 34 * failure.ends.length).join('\n')}</pre></section></main>`;
  return renderDocument({ title, sheets: [DIAGRAM_SHEET], body });
}

/** For a page with `DIAGRAM_SHEET`. */
export function executionDiagram(failure: Failure): Html {
  const { steps, preemptions } = failure;
  return html`<p class="note">Time runs downwards. Filled dots are atomic accesses, hollow dots plain ones. Solid arrows lead from a write or a message to the thread that reads it, dashed arrows from a notify to the thread that wakes. ${steps.length} steps, ${preemptions} ${preemptions === 1 ? 'preemption' : 'preemptions'}.</p>
<div class="scroll execution wide" tabindex="0" role="region" aria-label="Diagram of the execution">${diagram(failure, false)}</div>
<div class="execution narrow">${diagram(failure, true)}</div>`;
}

type LaneAt = (thread: number) => number;

/** The SVG element alone, for a parent of the class `execution`. */
function diagram(failure: Failure, isNarrow: boolean): Html {
  const threads = failure.ends.length;
  const laneAt: LaneAt = (thread) => LEFT + thread * (isNarrow ? NARROW_LANE : LANE);
  const labelAt: LaneAt = (thread) => laneAt(isNarrow ? threads - 1 : thread) + 12;
  // A marker in a hidden diagram is not drawn, so each has its own.
  const markers = isNarrow ? 'narrow-' : '';
  const rows: { readonly step: TraceStep; readonly y: number }[] = [];
  const texts: Html[] = [];
  let y = TOP;
  for (const [index, step] of failure.steps.entries()) {
    const x = labelAt(step.thread);
    const label = (text: string, style: string): void => {
      texts.push(html`<text class="${style}" x="${x}" y="${y + 4}">${cut(text)}</text>`);
    };
    if (step.begins) {
      label(callText(step.begins), 'muted');
      y += ROW * 0.7;
    }
    rows.push({ step, y });
    if (isNarrow)
      texts.push(html`<line class="leader" x1="${laneAt(step.thread) + 6}" y1="${y}" x2="${x - 2}" y2="${y}"/>`);
    texts.push(html`<text class="muted" x="${LEFT - 34}" y="${y + 4}" text-anchor="end">${index}</text>`);
    label(stepText(step), failure.culprits.includes(index) ? 'at-fault' : '');
    for (const returned of step.returned) {
      y += ROW * 0.7;
      label(returnText(returned, step), 'muted');
    }
    y += ROW;
  }
  const height = y + (isNarrow ? threads + 1 : 2) * ROW;
  const width = laneAt(threads - 1) + LANE + 10;
  const ends = failure.ends.map((end, thread) => {
    const text = isNarrow ? `${thread}: ${end}` : end;
    return html`<text class="muted" x="${labelAt(thread)}" y="${y + (isNarrow ? thread + 1 : 1) * ROW}">${cut(text)}</text>`;
  });
  return html`<svg width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" aria-label="${failure.sentence}">
<defs><marker id="${markers}rf" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path class="rf" d="M0 0L8 4L0 8z"/></marker>
<marker id="${markers}wk" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path class="wk" d="M0 0L8 4L0 8z"/></marker></defs>
${failure.ends.map((_, thread) => lane(laneAt(thread), isNarrow ? String(thread) : `thread ${thread}`, height))}
${rows.map(({ step, y: to }) => arrows(rows, step, to, laneAt, markers))}
${rows.map(({ step, y: at }, index) => dot(step, laneAt(step.thread), at, failure.culprits.includes(index)))}
${texts}
${ends}
</svg>`;
}

function cut(text: string): string {
  return text.length > MOST_CHARACTERS ? `${text.slice(0, MOST_CHARACTERS - 1)}…` : text;
}

function lane(x: number, name: string, height: number): Html {
  return html`<line class="lane" x1="${x}" y1="${TOP - 12}" x2="${x}" y2="${height - ROW * 0.5}"/><text x="${x}" y="14" text-anchor="middle">${name}</text>`;
}

function dot({ op, event }: TraceStep, x: number, y: number, isAtFault: boolean): Html {
  const isPlain = event === 'step' && (op === 3 || op === 4);
  return html`<circle class="${isAtFault ? 'bad' : isPlain ? 'plain' : 'dot'}" cx="${x}" cy="${y}" r="${isAtFault ? 6 : 5}"/>`;
}

function arrows(
  rows: readonly { readonly step: TraceStep; readonly y: number }[],
  step: TraceStep,
  y: number,
  laneAt: LaneAt,
  markers: string,
): Html[] {
  const drawn: Html[] = [];
  for (const [from, style] of [
    [step.readsFrom, 'reads'],
    [step.wokenBy, 'wakes'],
  ] as const) {
    if (from === null || !rows[from] || rows[from].step.thread === step.thread) continue;
    const [x1, x2] = [laneAt(rows[from].step.thread), laneAt(step.thread)];
    const gap = x2 > x1 ? -7 : 7;
    const marker = style === 'reads' ? 'rf' : 'wk';
    drawn.push(
      html`<path class="${style}" marker-end="url(#${markers}${marker})" d="M${x1} ${rows[from].y}L${x2 + gap} ${y}"/>`,
    );
  }
  return drawn;
}
