/** The terminal output of `npm run doctor`. */

import { printable, wrapWidth } from '../../io/text-width.ts';
import type { Diagnosis } from '../../machine/doctor/diagnosis.ts';
import type { Finding } from '../../machine/doctor/finding.ts';

const INDENT = '  ';

/** The diagnosis in lines of at most `columns`, except commands, which are not wrapped so that they can be copied. */
export function renderDiagnosis({ findings, verdict }: Diagnosis, columns: number): string {
  const of = (wanted: Finding['verdict']) => findings.filter((finding) => finding.verdict === wanted);
  const lines: string[] = [];
  for (const [title, group] of [
    ['Problems', of('disturbs')],
    ['Notes', of('note')],
  ] as const) {
    if (group.length === 0) continue;
    lines.push(title, ...group.flatMap((finding) => renderFinding(finding, columns)), '');
  }
  // Findings with the same cause share a paragraph.
  for (const [why, group] of Map.groupBy(of('unknown'), ({ sentence }) => sentence))
    lines.push(...wrap(`Unknown: ${list(group)}. ${why}`, columns), '');
  if (of('fine').length > 0) lines.push(...wrap(`OK: ${list(of('fine'))}.`, columns), '');
  return `${[...lines, ...wrap(verdict, columns)].join('\n')}\n`;
}

function renderFinding({ what, sentence, evidence, fix }: Finding, columns: number): string[] {
  const read = evidence.map(({ source, value }) => `${source}: ${value}`).join('; ');
  return [
    ...wrap(`- ${what}: ${sentence}`, columns, INDENT),
    ...(read === '' ? [] : wrap(`${INDENT}read: ${read}`, columns, INDENT)),
    ...(fix === null ? [] : [`${INDENT}fix:  ${fix}`]),
  ];
}

function list(findings: readonly Finding[]): string {
  return findings.map(({ what }) => what).join(', ');
}

/** Replaces the space before a unit, where a line must not break. */
const KEPT = '\u00a0';

/** Indents all lines but the first. */
function wrap(text: string, columns: number, indent = ''): string[] {
  const kept = printable(text).replace(/(\d) (?=%|ns|µs|MB)/g, `$1${KEPT}`);
  const [first, ...rest] = wrapWidth(kept, columns - indent.length);
  return [first, ...rest.map((line) => indent + line)].map((line) => line.replaceAll(KEPT, ' '));
}
