/** A section that the user chose: it is measured in any preset, and with the algorithms that the user names. */
import type { AnySubject, Params } from '../../contract.ts';
import type { Registry } from '../../kernel/registry.ts';
import { type Choice, namedSubjects } from '../plan/choice.ts';
import { measures } from '../plan/plan-section.ts';
import { EFFORTS, type SectionSpec, type SweepContext } from '../spec.ts';
import { subjectsOf, subjectsWith } from './parameters.ts';

/** @param hasValues - whether `--param` replaces the section's workload. */
export function chosenSection(
  declared: SectionSpec,
  registry: Registry,
  choice: Choice,
  hasValues: boolean,
): SectionSpec {
  const {
    effort: _effort,
    simulatedEffort: _simulatedEffort,
    isSupplement: _isSupplement,
    onRequest: _onRequest,
    isSimulatedOnRequest: _isSimulatedOnRequest,
    withCurve,
    ...section
  } = declared;
  const names = namedSubjects(choice);
  const named = subjectsWith(names, section, registry, hasValues).filter(({ name }) => names.includes(name));
  const usual = subjectsOf(section, registry);
  const due = usual.filter((subject) => measures(choice, section.subjects(subject)));
  const { sweep = () => [{}], label } = section;
  const isEmpty = (context: SweepContext): boolean => due.every((subject) => sweep(context, subject).length === 0);
  const shortestSweep = (context: SweepContext, subject: AnySubject): readonly Params[] =>
    EFFORTS.slice(EFFORTS.indexOf(context.effort))
      .map((effort) => sweep({ ...context, effort }, subject))
      .find(({ length }) => length > 0) ?? [];
  return {
    ...section,
    subjects: (subject) =>
      named.includes(subject) || (due.length > 0 ? section.subjects(subject) : usual.includes(subject)),
    sweep: (context, subject) =>
      (named.includes(subject) || isEmpty(context) ? shortestSweep : sweep)(context, subject),
    // The user's values replace the lab's workloads, so they do not depend on its curve.
    ...(withCurve && !hasValues && { withCurve: chosenSection({ ...section, ...withCurve }, registry, choice, false) }),
    ...(needsJavaScript(section, named) && { backends: { ...section.backends, js: true } }),
    ...(label && {
      label(params, subject, site) {
        const text = label(params, subject, site);
        // A label such as `Mutex` is true only of the section's own algorithms.
        return usual.includes(subject) || text.includes(subject.name) ? text : subject.name;
      },
    }),
  };
}

/** Named algorithms are compared in a backend that all of them have. */
function needsJavaScript({ backends: { js, wasm = true } = {} }: SectionSpec, named: readonly AnySubject[]): boolean {
  return js !== false && named.some(({ backends }) => wasm !== true || backends?.includes('wasm') === false);
}
