/** The subjects and scenarios that a lab brings along (`LabSpec.own`). */
import type { AnySubject } from '../../contract.ts';
import type { Registry } from '../../kernel/registry.ts';
import type { LabSpec } from '../spec.ts';

export function ownSubjectsOf({ own }: Pick<LabSpec, 'own'>): AnySubject[] {
  return own?.subjects.map(({ spec }) => spec) ?? [];
}

/** The lab's own subjects come first, so that a section prefers them as its baseline. */
export function withOwn({ own }: Pick<LabSpec, 'own'>, found: Registry): Registry {
  if (own === undefined) return found;
  // A user's file may have the name of a built-in algorithm.
  const isHidden = ({ name }: AnySubject): boolean => own.subjects.some(({ spec }) => spec.name === name);
  const subjects = [...own.subjects, ...found.subjects.filter(({ spec }) => !isHidden(spec))];
  return {
    subjects,
    scenarios: [...found.scenarios, ...own.scenarios],
    ofKind: (kind) => subjects.filter(({ spec }) => spec.kind === kind) as never,
    scenario: (kind, name) =>
      own.scenarios.find(({ spec }) => spec.kind === kind && spec.name === name) ?? found.scenario(kind, name),
  };
}
