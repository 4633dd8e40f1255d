/** Finds the entries of a descriptor that a failure violates, by exploring the program again without each of them. */
import type { AnySubject } from '../contract.ts';
import { listed } from '../io/counted.ts';
import type { FoundSubject } from '../kernel/registry.ts';
import { type Examined, type ExamineOptions, examine, lacksPromisedProgress } from './examine.ts';
import type { Failure } from './explore/exploration.ts';
import type { Planned } from './plan.ts';
import { entryText, programsFor } from './programs-for.ts';

type Entry = readonly [field: string, value: unknown];
type EntriesByKind = Readonly<Partial<Record<AnySubject['kind'], readonly Entry[]>>>;

/** The value of each field that promises least. A program that is not planned with that value tests the field. */
const WEAKEST: EntriesByKind = {
  ring: [
    ['producers', 1],
    ['consumers', 1],
    ['publishes', 'several'],
    ['atOnce', undefined],
    ['refusals', 'in-flight'],
    ['batches', 'one-by-one'],
  ],
  'record-ring': [['producers', 1]],
  lock: [['detects', 'nothing']],
  counter: [
    ['reads', 'quiescent'],
    ['cells', 'per-thread'],
  ],
  stack: [['refusals', 'in-flight']],
  map: [['refusals', 'in-flight']],
  dispatch: [['assigns', 'with-stealing']],
};

/** Values that promise something else, rather than less. */
const ALTERNATIVES: EntriesByKind = {
  ring: [
    ['delivery', 'once'],
    ['delivery', 'all'],
    ['overflow', 'reject'],
    ['overflow', 'overwrite'],
  ],
  dispatch: [['assigns', 'every-thread']],
};

/** Values that declare a control, whose programs must fail in a certain way. */
const CONTROLS: EntriesByKind = {
  lock: [['sharedBy', 1]],
  counter: [['updates', 'lossy']],
  register: [['values', 'torn']],
  operation: [['atomic', 'plain']],
};

interface Variant {
  readonly field: string;
  readonly plans: readonly Planned[];
}

/** Explores a program as `examine` does. The sentence of a failure also names the entries that it violates. */
export async function examineClaims(
  subject: FoundSubject,
  planned: Planned,
  options: ExamineOptions,
): Promise<Examined> {
  const examined = examine(planned, options);
  const { failure } = examined.exploration;
  if (!failure || examined.complaint === null) return examined;
  if (planned.expects.length > 0) return withSentence(examined, failure, `The model checker ${examined.complaint}.`);
  if (failure.kind === 'too-many-steps' || lacksPromisedProgress(planned, failure)) return examined;
  const fields = await violatedFields(subject, planned, failure, options);
  if (fields.length === 0) return examined;
  const entries = [...new Set(fields)].map((field) => entryText(subject.spec, field));
  return withSentence(examined, failure, `This violates ${listed(entries)} in the descriptor.`);
}

function withSentence({ exploration }: Examined, failure: Failure, addition: string): Examined {
  const sentence = `${failure.sentence} ${addition}`;
  return { exploration: { ...exploration, failure: { ...failure, sentence } }, complaint: sentence };
}

/** Returns the fields with another value of which the program passes, or else is not planned, or else must fail so. */
async function violatedFields(
  subject: FoundSubject,
  { program }: Planned,
  failure: Failure,
  { schedule, ...options }: ExamineOptions,
): Promise<string[]> {
  const [weaker, alternatives, controls] = await Promise.all(
    [WEAKEST, ALTERNATIVES, CONTROLS].map((entries) => variantsOf(subject, entries)),
  );
  const programIn = ({ plans }: Variant): Planned | undefined =>
    plans.find((other) => other.program.name === program.name);
  const passing = [...weaker, ...alternatives].filter((variant) => {
    const other = programIn(variant);
    return other !== undefined && examine(other, options).complaint === null;
  });
  const unplanned = weaker.filter((variant) => programIn(variant) === undefined);
  const expecting = controls.filter(({ plans }) => plans[0].expects.includes(failure.kind));
  const violated = [passing, unplanned, expecting].find(({ length }) => length > 0) ?? [];
  return violated.map(({ field }) => field);
}

/** Plans the programs again for each entry that differs from the descriptor's. */
function variantsOf(subject: FoundSubject, entries: EntriesByKind): Promise<Variant[]> {
  const { spec } = subject;
  const changes = (entries[spec.kind] ?? []).filter(([field, value]) => Reflect.get(spec, field) !== value);
  return Promise.all(
    changes.map(async ([field, value]) => {
      const plans = await programsFor({ ...subject, spec: { ...spec, [field]: value } });
      return { field, plans: typeof plans === 'string' ? [] : plans };
    }),
  );
}
