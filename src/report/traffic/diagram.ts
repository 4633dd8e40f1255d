/**
 * A space-time diagram: a lane for each core, and an arrow for each cache-line transfer. Horizontal positions are
 * percentages, so that it fits any width without scaling its text.
 */
import { type Content, type Html, html } from '../../io/html/html.ts';
import type { TrafficDiagram } from '../../results/format/schema.ts';

export const DIAGRAM_SHEET = new URL('diagram.css', import.meta.url);

type Message = TrafficDiagram['messages'][number];
type Span = TrafficDiagram['lanes'][number]['stalls'][number];

/** diagram.css has this many. */
const COLOURS = 6;
const MARGIN_PX = 11;
const LANE_PX = { pair: 48, many: 24, silent: 18 };
/** The room for the name of a NUMA node, above its first lane. */
const NODE_HEAD_PX = 28;
const STALL_PX = 10;
const HOLD_PX = 5;
/** Labels do not overlap from this width on. */
const LABELLED_WIDTH_PX = 720;
const CHARACTER_PX = 6.6;
const LABEL_HEIGHT_PX = 14;
const LABELS_PER_LINE = 2;
/** On a phone, a shorter round has no room for its number. */
const MIN_NUMBERED_SHARE = 0.03;

export function colourClass(nth: number): string {
  return `colour-${nth % COLOURS}`;
}

/** Returns the names of the cache lines. A line's position among those of all diagrams decides its colour. */
export function lineNames(diagrams: readonly TrafficDiagram[]): string[] {
  return [...new Set(diagrams.flatMap(({ messages }) => messages.map(({ line }) => line).sort()))];
}

export function diagramHeightPx(diagram: TrafficDiagram): number {
  return laneY(diagram, diagram.lanes.length - 1) + MARGIN_PX;
}

/** Returns the content of an `svg` element for one of the diagrams. The lanes' names stand to the left of that element. */
export function drawDiagram(diagram: TrafficDiagram, all: readonly TrafficDiagram[]): Html {
  const heightPx = diagramHeightPx(diagram);
  const labelled = labelledMessages(diagram);
  const arrows = lineNames([diagram]).map((line) => {
    const nth = lineNames(all).indexOf(line);
    const head = `arrowhead-${all.indexOf(diagram)}-${nth}`;
    const messages = diagram.messages.filter((message) => message.line === line);
    const isFaint = diagram.focus !== undefined && line !== diagram.focus;
    return html`<g class="transfers ${colourClass(nth)}${isFaint && ' faint'}"><title>${line}</title>
<marker id="${head}" markerUnits="userSpaceOnUse" orient="auto" overflow="visible"><path d="M0 0l-8 -3v6z"/></marker>
<g marker-end="url(#${head})">${messages.map((message) => drawArrow(diagram, message))}</g></g>\n`;
  });
  const labels = labelled.map((message) => {
    const { ns, y } = labelPosition(diagram, message);
    return html`<text class="label ${colourClass(lineNames(all).indexOf(message.line))}" x="${timeX(diagram, ns)}" y="${y + 4}">${message.line}</text>`;
  });
  const inTime = (paths: Content): Html =>
    html`<svg viewBox="0 0 ${diagram.durationNs} ${heightPx}" preserveAspectRatio="none" overflow="visible">${paths}</svg>`;
  return html`${diagram.lanes.map(({ name }, lane) => html`<text class="name" x="-8" y="${laneY(diagram, lane) + 4}">${name}</text>`)}${drawNodes(diagram)}
${inTime(diagram.lanes.map((_, lane) => drawLane(diagram, lane)))}
<svg>${arrows}${drawEpisodeEnds(diagram)}</svg>
${inTime(diagram.lanes.map((_, lane) => drawMarks(diagram, lane)))}
${labels}${diagram.lanes.map((_, lane) => drawRoundNumbers(diagram, lane))}`;
}

function laneY(diagram: TrafficDiagram, lane: number): number {
  const { lanes, messages } = diagram;
  const topPx = MARGIN_PX + NODE_HEAD_PX * firstLanesOfNodes(diagram).filter((first) => first <= lane).length;
  if (messages.length === 0) return topPx + lane * LANE_PX.silent;
  return topPx + lane * (lanes.length === 2 ? LANE_PX.pair : LANE_PX.many);
}

function firstLanesOfNodes({ lanes }: TrafficDiagram): number[] {
  return [...lanes.keys()].filter((lane) => lanes[lane].node !== lanes[lane - 1]?.node);
}

/** Names each NUMA node, and draws the boundary to the one above it. */
function drawNodes(diagram: TrafficDiagram): Html[] {
  return firstLanesOfNodes(diagram).map((lane) => {
    const y = laneY(diagram, lane) - NODE_HEAD_PX;
    const boundary = lane > 0 && html`<line class="boundary" x1="0" y1="${y}" x2="100%" y2="${y}"/>`;
    return html`${boundary}<text class="name node" x="-8" y="${y + 14}">node ${diagram.lanes[lane].node}</text>`;
  });
}

function timeX({ durationNs }: TrafficDiagram, ns: number): string {
  return `${((100 * ns) / durationNs).toFixed(1)}%`;
}

function bar({ fromNs, toNs }: Span, y: number, heightPx: number): string {
  return `M${fromNs} ${y - heightPx / 2}H${toNs}v${heightPx}H${fromNs}z`;
}

/** Rounds cover the whole lane, so they replace its stalls. */
function drawLane(diagram: TrafficDiagram, lane: number): Html {
  const { stalls, rounds = [] } = diagram.lanes[lane];
  const y = laneY(diagram, lane);
  if (rounds.length > 0)
    return html`${rounds.map((span) => html`<path class="round ${colourClass(span.round - 1)}" d="${bar(span, y, STALL_PX)}"/>`)}`;
  return html`<path class="stall" d="${stalls.map((span) => bar(span, y, STALL_PX))}"/><path class="lane" d="M0 ${y}H${diagram.durationNs}"/>`;
}

function drawRoundNumbers(diagram: TrafficDiagram, lane: number): Html[] {
  const { rounds = [] } = diagram.lanes[lane];
  const y = laneY(diagram, lane) + 4;
  return rounds
    .filter(({ fromNs, toNs }) => toNs - fromNs >= MIN_NUMBERED_SHARE * diagram.durationNs)
    .map(
      ({ fromNs, toNs, round }) =>
        html`<text class="round-number" x="${timeX(diagram, (fromNs + toNs) / 2)}" y="${y}">${round}</text>`,
    );
}

/** Joins the points at which the cores leave the same episode. */
function drawEpisodeEnds(diagram: TrafficDiagram): Html[] {
  return (diagram.episodeEndsNs ?? []).flatMap((endsNs) =>
    endsNs
      .slice(1)
      .map(
        (ns, above) =>
          html`<line class="episode" x1="${timeX(diagram, endsNs[above])}" y1="${laneY(diagram, above)}" x2="${timeX(diagram, ns)}" y2="${laneY(diagram, above + 1)}"/>`,
      ),
  );
}

/** A dot is a very short line with round ends, which keeps its shape when the time axis stretches. */
function drawMarks(diagram: TrafficDiagram, lane: number): Html {
  const { atomicWritesNs, completedNs, holds } = diagram.lanes[lane];
  const y = laneY(diagram, lane);
  const ticks = atomicWritesNs.map((ns) => `M${ns} ${y - 7}v14`);
  if (holds !== undefined) {
    const bars = holds.map((span) => bar(span, y, HOLD_PX));
    return html`<path class="atomic" d="${ticks}"/><path class="hold" d="${bars}"/>`;
  }
  const dots = completedNs.map((ns) => `M${ns} ${y}v.1`);
  return html`<path class="atomic" d="${ticks}"/><path class="completed" d="${dots}"/>`;
}

function drawArrow(diagram: TrafficDiagram, { from, to, sentNs, arrivedNs, invalidated }: Message): Html {
  const x = timeX(diagram, sentNs);
  const crosses = invalidated.map(
    (lane) => html`<text class="cross" x="${x}" y="${laneY(diagram, lane) + 5}">×</text>`,
  );
  return html`<line x1="${x}" y1="${laneY(diagram, from)}" x2="${timeX(diagram, arrivedNs)}" y2="${laneY(diagram, to)}"/>${crosses}`;
}

/** A label stands on its arrow, between the first two lanes that the arrow touches. */
function labelPosition(diagram: TrafficDiagram, { from, to, sentNs, arrivedNs }: Message): { ns: number; y: number } {
  const [fromY, nextY, toY] = [from, from + Math.sign(to - from), to].map((lane) => laneY(diagram, lane));
  const y = (fromY + nextY) / 2;
  const share = from === to ? 0.5 : (y - fromY) / (toY - fromY);
  return { ns: sentNs + share * (arrivedNs - sentNs), y };
}

/** Returns the first arrows of each cache line that have room for a label. */
function labelledMessages(diagram: TrafficDiagram): Message[] {
  const placed: { message: Message; left: number; right: number; y: number }[] = [];
  for (const message of diagram.messages) {
    const { ns, y } = labelPosition(diagram, message);
    const x = (ns / diagram.durationNs) * LABELLED_WIDTH_PX;
    const halfPx = (CHARACTER_PX * (message.line.length + 1)) / 2;
    const [left, right] = [x - halfPx, x + halfPx];
    if (left < 0 || right > LABELLED_WIDTH_PX) continue;
    if (placed.filter((label) => label.message.line === message.line).length >= LABELS_PER_LINE) continue;
    if (placed.some((label) => Math.abs(label.y - y) < LABEL_HEIGHT_PX && label.left < right && left < label.right))
      continue;
    placed.push({ message, left, right, y });
  }
  return placed.map(({ message }) => message);
}
