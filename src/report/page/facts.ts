/** The end of the page, folded: machine, method, and how to repeat the run. */
import { counted } from '../../io/counted.ts';
import { type Content, type Html, html } from '../../io/html/html.ts';
import { moment } from '../../io/moment.ts';
import { significant } from '../../io/quantity.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import type { LabResult } from '../../results/format/schema.ts';
import type { PartBody } from './frame.ts';
import { type PageLinks, resultLink } from './links.ts';
import { renderMethod } from './method.ts';
import { facts, folded } from './section.ts';
import { renderTopologyDrawing } from './topology-drawing.ts';

export interface PageSource extends PageLinks {
  /** Name of the result file, without folders. */
  readonly fileName: string;
  /** SHA-256 of its bytes, in hexadecimal. */
  readonly sha256: string;
  /** The relative URL of crosscore's root, if the page may link to its sources. */
  readonly sourceRoot?: string | undefined;
}

export function renderDetails(record: LabResult, source: PageSource): PartBody {
  const content = html`<pre><code>${record.command}</code></pre>
<p>The result file ${resultLink(source.fileName)} contains every trial.</p>`;
  const manual = html`<p class="note">In crosscore’s folder, <code>docs/catalogue.md</code> has each algorithm’s properties, limitations and authors, and <code>docs/reference/method.md</code> the statistics.</p>`;
  const folds = [
    folded('Machine', renderMachine(record)),
    folded('Method and result file', [renderMethod(record), manual, renderOrigin(record, source)]),
  ];
  return { content, folds };
}

function renderOrigin({ lab, runId, seriesId, startedAt, durationMs }: LabResult, { sha256 }: PageSource): Html {
  const dirty = lab.dirty ? ', with uncommitted changes' : '';
  return facts([
    ['SHA-256', html`<code class="hash">${sha256}</code>`],
    ['Run', html`<code>${runId}</code>${runId === seriesId ? '' : html`, series <code>${seriesId}</code>`}`],
    ['Started', `${moment(startedAt)}, took ${Math.round(durationMs / 1000)} s`],
    ['Version', `${lab.version}${lab.commit === null ? '' : `, commit ${lab.commit}${dirty}`}`],
    ['Configuration', html`<code class="hash">${lab.configHash}</code>`],
  ]);
}

export function renderMachine(record: LabResult): Html {
  const { machine } = record;
  const { topology, os, runtime, memory } = machine;
  const virtual = os.virt === null || os.virt === 'none' || os.virt === '' ? '' : `, virtual (${os.virt})`;
  const model: [string, Content][] = [
    ['Processor', machine.cpu.model ?? 'unknown'],
    ['Topology', topologyText(topology)],
  ];
  if (isSimulated(record)) return html`${facts(model)}${renderTopologyDrawing(record)}`;
  return html`${facts([
    ['Machine', [machine.label, machine.id].filter((part) => part !== null).join(', ') || 'unknown'],
    ...model,
    ['Memory', memory.totalMB === null ? 'unknown' : `${significant(memory.totalMB / 1024)} GiB`],
    ['System', `${os.distro ?? os.platform}, kernel ${os.release ?? 'unknown'}${virtual}`],
    ['Runtime', `Node ${runtime.node}, V8 ${runtime.v8}`],
    ['Hardware type', html`<code class="hash">${machine.profile}</code>`],
  ])}
${renderTopologyDrawing(record)}`;
}

export function topologyText(topology: LabResult['machine']['topology']): string {
  const count = (n: number | null, one: string) => (n === null ? null : counted(n, one));
  const parts = [
    count(topology.packages, 'package'),
    count(topology.cores, 'core'),
    count(topology.cpus, 'CPU'),
    topology.numa.length > 0 ? count(topology.numa.length, 'NUMA node') : null,
    l3Text(topology),
  ];
  return parts.filter((part) => part !== null).join(', ');
}

/** Which CPUs share a cache, unless there are many caches and the drawing tells. */
function l3Text({ l3Groups, places }: LabResult['machine']['topology']): string | null {
  if (l3Groups.length === 0) return null;
  if (places !== undefined && l3Groups.length > 4) return `${l3Groups.length} L3 caches`;
  return `L3 shared by CPUs ${l3Groups.join('; ')}`;
}
