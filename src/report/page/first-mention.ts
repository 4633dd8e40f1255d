/** What a page says only once: the description of an algorithm, a finding, and any sentence. Parts must be rendered in page order. */
import { type Content, html } from '../../io/html/html.ts';
import type { Finding, LabResult, Subject } from '../../results/format/schema.ts';
import { subjectName } from '../../results/text/subject-name.ts';

/** None where the only subject is a tool: all cases have labels, and no label names it. */
export function namedSubjects({ subjects, cells }: LabResult): readonly Subject[] {
  const isNamed = cells.some(({ label, subject }) => (label ?? subject).includes(subject));
  return subjects.length > 1 || isNamed ? subjects : [];
}

export function sentencesOf(text: string): string[] {
  return text.split(/(?<=[.?]) /);
}

export class FirstMention {
  readonly #unexplained: Map<string, Subject>;
  /** A lab that mostly has controls, such as single instructions, does not mark them. */
  readonly #marksControls: boolean;
  /** Kinds that have more than controls. In the others, the controls are what is studied. */
  readonly #comparedKinds: ReadonlySet<string>;
  readonly #sentences = new Set<string>();
  readonly #findings = new Set<Finding>();

  constructor(subjects: readonly Subject[]) {
    this.#unexplained = new Map(subjects.map((subject) => [subject.name, subject]));
    this.#marksControls = 2 * subjects.filter(({ facts }) => facts.control !== undefined).length < subjects.length;
    this.#comparedKinds = new Set(subjects.filter(({ facts }) => facts.control === undefined).map(({ kind }) => kind));
  }

  /** `null` from the second call on. */
  description(name: string): string | null {
    const subject = this.#unexplained.get(name);
    this.#unexplained.delete(name);
    if (subject === undefined) return null;
    const isControl = subject.facts.control !== undefined && this.#comparedKinds.has(subject.kind);
    return this.#marksControls && isControl ? `${subject.title} (control)` : subject.title;
  }

  /** A list that describes those of the algorithms that are new to the reader. */
  key(names: readonly string[]): Content {
    const entries = names.flatMap((name) => {
      const text = this.description(name);
      return text === null ? [] : html`<div><dt>${subjectName(name)}</dt><dd>${text}</dd></div>`;
    });
    return entries.length > 0 && html`<dl class="key">${entries}</dl>`;
  }

  /** Returns `false` from the second call on. */
  isNew(finding: Finding): boolean {
    const isNew = !this.#findings.has(finding);
    this.#findings.add(finding);
    return isNew;
  }

  /** The text without the sentences that the page has had. */
  unsaid(text: string): string {
    const fresh: string[] = [];
    for (const sentence of sentencesOf(text)) {
      if (!this.#sentences.has(sentence)) fresh.push(sentence);
      this.#sentences.add(sentence);
    }
    return fresh.join(' ');
  }
}
