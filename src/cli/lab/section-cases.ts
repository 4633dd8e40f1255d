/** What each preset measures in the sections of a lab, for `--list`. */
import { listed } from '../../io/counted.ts';
import { choiceOn, type RunRequest } from '../../lab/measure/measure.ts';
import { withOwn } from '../../lab/plan/own-registry.ts';
import { type Plan, type PlannedCell, planRun } from '../../lab/plan/plan.ts';
import { ascending } from '../../lab/plan/thread-counts.ts';
import { EFFORTS, type LabSpec } from '../../lab/spec.ts';
import { withWorkload } from '../../lab/workload/workload-lab.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import { threadsOf } from '../../results/values/case-roles.ts';

/** Returns a function that gives the rows below a section's title: the presets, and what they measure on the request's machine. */
export function sectionCases(lab: LabSpec, request: RunRequest): (id: string) => string[][] {
  const { registry, host } = request;
  const choice = choiceOn(host.describe(), request);
  const plans = EFFORTS.map((effort) => ({
    effort,
    plan: planRun(lab, registry, host.topology, { ...choice, effort }),
  }));
  return (id) => {
    const measuring = plans.filter(({ plan }) => casesIn(plan, id).length > 0);
    const alike = Map.groupBy(measuring, ({ plan }) => describeCases(casesIn(plan, id)).join('\n'));
    if (alike.size > 0)
      return [...alike.values()].flatMap((same) =>
        withHead(same.map(({ effort }) => effort).join(', '), describeCases(casesIn(same[0].plan, id))),
      );

    const chosen = withWorkload(lab, withOwn(lab, registry), { sections: [id], values: new Map() }, choice);
    const plan = planRun(chosen, registry, host.topology, choice);
    const cases = casesIn(plan, id);
    if (cases.length > 0) return withHead('on request', describeCases(cases));
    return [['not measured', plan.whyEmpty?.get(id)?.reason ?? 'it has no cases on this machine']];
  };
}

/** A section's oversubscribed cases may form a section of their own. */
function casesIn({ sections }: Plan, id: string): PlannedCell[] {
  return sections.filter(({ spec, plan }) => spec.id === id || plan.partOf === id).flatMap(({ cells }) => cells);
}

/** Algorithms with the same thread counts share a line: `tas and ticket with 1, 2 and 4 threads`. */
function describeCases(cases: readonly PlannedCell[]): string[] {
  const bySubject = Map.groupBy(cases, ({ subject }) => subjectName(subject.spec.name));
  const byCounts = Map.groupBy(bySubject, ([, own]) => {
    const counts = ascending(own.map(threadsOf));
    return `${listed(counts.map(String))} ${counts.at(-1) === 1 ? 'thread' : 'threads'}`;
  });
  return [...byCounts].map(([counts, subjects]) => `${listed(subjects.map(([name]) => name))} with ${counts}`);
}

function withHead(head: string, lines: readonly string[]): string[][] {
  return lines.map((line, at) => [at === 0 ? head : '', line]);
}
