/** The page of a profile: the answer, where the CPUs went, and a timeline with a lane for each thread. It needs no script. */

import { renderDocument } from '../../io/html/document.ts';
import { type Content, type Html, html } from '../../io/html/html.ts';
import { publicArgument, publicPath, withoutFolders } from '../../io/public-text.ts';
import { shortDuration } from '../../io/quantity.ts';
import { FRAME_SHEET, type Part, renderFrame } from '../../report/page/frame.ts';
import type { CpuUse } from '../analyse/analyse.ts';
import type { Activity } from '../analyse/classify.ts';
import type { Hang } from '../analyse/hang.ts';
import type { Clock, Lane } from '../analyse/lanes.ts';
import type { Site } from '../analyse/sources.ts';
import type { Timeline } from '../analyse/timeline.ts';
import type { ProgramProfile } from '../profile.ts';
import { wholePercent } from './division-words.ts';
import { deadlockTexts, threadGroups } from './hang-words.ts';
import { ACTIVITY_NAMES, spansOf } from './spans.ts';
import {
  type Answer,
  answerOf,
  causeName,
  HOTTEST_TITLE,
  hotFunctionText,
  notesOf,
  runText,
  shownRows,
  siteText,
} from './words.ts';

const SHEET = new URL('page.css', import.meta.url);
const COLUMNS = 400;
const MAX_LANES = 300;

/** @param traceName - the file beside the page, if there is one. */
export function renderProfile(profile: ProgramProfile, timeline: Timeline | null, traceName: string): string {
  const { use, hang, machine } = profile;
  const answer = answerOf(profile);
  const command = commandOf(profile);
  const deadlocks = hang ? deadlockTexts(hang) : [];
  const opening = html`<h1>Profile of <span class="hash">${command}</span></h1>
${use && html`<p class="meta">${runText(use, machine.cpus)}</p>`}
${deadlocks.map((text) => html`<p class="lead">${text}</p>`)}
${hang && renderHang(hang)}
${answer && renderAnswer(answer)}
${notesOf(profile).map((text) => html`<p class="notice">${text}</p>`)}`;
  const parts: Part[] = [];
  if (use) parts.push({ id: 'cpus', title: 'Where the CPUs went', content: renderRows(use) });
  if (timeline) parts.push({ id: 'timeline', title: 'Timeline', content: renderTimeline(timeline, traceName) });
  return renderDocument({
    title: `Profile of ${command}`,
    sheets: [FRAME_SHEET, SHEET],
    body: renderFrame('profile', opening, parts),
  });
}

/** Returns the profiled command for a file that is shared. */
export function commandOf({ command }: ProgramProfile): string {
  return command.map((argument) => publicArgument(withoutFolders(argument))).join(' ');
}

function renderAnswer({ headline, site, details }: Answer): Html {
  return html`<p class="lead">${headline}</p>${site && renderSites([site])}${details.map((text) => html`<p>${text}</p>`)}`;
}

function renderHang(hang: Hang): Content {
  const groups = threadGroups(hang, { isShared: true }).map(
    ({ title, stack }) => html`<p><b>${title}</b></p>${stack.length > 0 && renderSites(stack)}`,
  );
  return html`<p>When the program was stopped, its threads were here:</p>${groups}`;
}

function renderSites(sites: readonly Site[]): Html {
  const lines = sites.map(
    (site) =>
      html`<span class="quiet" title="${publicPath(withoutFolders(site.file))}">${siteText(site)}</span>  ${site.text}\n`,
  );
  return html`<pre><code>${lines}</code></pre>`;
}

/** The page's policy forbids style attributes, so lengths are SVG attributes. */
function renderRows(use: CpuUse): Html {
  const named = use.verdict.type === 'loss' ? use.verdict.cause : undefined;
  const rows = shownRows(use).map(
    ({ cause, share, site }) => html`<tr class="${cause === named && 'recommended'}">
<th scope="row"><b>${causeName(cause, use)}</b> ${site && html`<span class="hash">${siteText(site)}</span>`}</th>
<td class="bar"><svg aria-hidden="true"><rect class="${cause}" width="${(100 * share).toFixed(1)}%" height="100%" rx="2"/></svg></td>
<td class="number">${wholePercent(share)}</td><td class="number">${(share * use.usableCpus).toFixed(2)}</td></tr>`,
  );
  return html`<figure class="ranking"><table>
<thead><tr><th scope="col">cause</th><td class="bar"></td><th scope="col" class="number">share</th><th scope="col" class="number">CPUs</th></tr></thead>
<tbody>${rows}</tbody></table>
<figcaption>An unused CPU is charged to what the running threads do at that moment.</figcaption></figure>
${use.hottest.length > 0 && renderHottest(use)}`;
}

function renderHottest({ hottest }: CpuUse): Html {
  const items = hottest.map(
    (hot) => html`<li>${wholePercent(hot.share)} <span class="hash">${hotFunctionText(hot)}</span></li>`,
  );
  return html`<p>${HOTTEST_TITLE}:</p><ul>${items}</ul>`;
}

function renderTimeline({ clock, lanes }: Timeline, traceName: string): Html {
  const longest = new Set(lanes.toSorted((a, b) => b.states.length - a.states.length).slice(0, MAX_LANES));
  const shown = lanes.filter((lane) => longest.has(lane)).map((lane) => ({ lane, shares: activityShares(lane) }));
  const present = new Set(shown.flatMap(({ shares }) => [...shares.keys()]));
  const activities = (Object.keys(ACTIVITY_NAMES) as Activity[]).filter((activity) => present.has(activity));
  const key = activities.map(
    (activity) =>
      html`<li><svg aria-hidden="true"><rect class="${activity}" width="100%" height="100%"/></svg>${ACTIVITY_NAMES[activity]}</li>`,
  );
  const times = [0, 0.5, 1].map((share) =>
    share === 0 ? '0' : shortDuration(1e6 * share * clock.ticks * clock.tickMs),
  );
  return html`<ul class="legend">${key}</ul>
<div class="lanes">${shown.map(({ lane, shares }) => renderLane(lane, shares, clock))}
<span></span><div class="times" aria-hidden="true">${times.map((time) => html`<span>${time}</span>`)}</div></div>
${lanes.length > MAX_LANES && html`<p class="note">These are the ${MAX_LANES} threads that lived longest, of ${lanes.length}.</p>`}
<p class="note">To zoom in and see each function, open <a href="${traceName}">the trace file</a> in Perfetto.</p>`;
}

function renderLane(lane: Lane, shares: ReadonlyMap<Activity, number>, clock: Clock): Html {
  const spans = spansOf(lane, Math.ceil(clock.ticks / COLUMNS), (a, b) => a.activity === b.activity);
  const paths = [...Map.groupBy(spans, ({ state }) => state.activity)].map(
    ([activity, own]) =>
      html`<path class="${activity}" d="${own.map(({ fromTick, toTick }) => `M${fromTick} 0H${toTick}V1H${fromTick}`).join('')}"/>`,
  );
  const summary = [...shares]
    .map(([activity, share]) => `${ACTIVITY_NAMES[activity]} ${wholePercent(share)}`)
    .join(', ');
  return html`<span>${lane.name}</span><svg role="img" viewBox="0 0 ${clock.ticks} 1" preserveAspectRatio="none"><title>${lane.name}: ${summary}</title>${paths}</svg>\n`;
}

/** Largest first. */
function activityShares({ states }: Lane): Map<Activity, number> {
  const groups = [...Map.groupBy(states, ({ activity }) => activity)].sort((a, b) => b[1].length - a[1].length);
  return new Map(groups.map(([activity, own]) => [activity, own.length / states.length]));
}
