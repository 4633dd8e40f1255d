/** The litmus tests of a stress run: each shape of the registry in each of its forms, and a test of waiting. */
import type { LitmusSpec } from '../../../contract.ts';
import { discover, type FoundSubject } from '../../../kernel/registry.ts';
import { FORMS, outcomeName } from '../../litmus-outcome.ts';

export interface Shape {
  /** `SB`; `SB, plain`; `MP, plain data`. */
  readonly name: string;
  /** A file in `drivers`, and its exported function. */
  readonly driver: 'litmus' | 'ping-pong';
  readonly role: 'run' | 'pingPong';
  /** The file that the driver imports as `#subject`. */
  readonly subject: string | null;
  /** The number by which the subject knows the form. */
  readonly form: number;
  readonly threads: number;
  readonly forbidden: readonly string[];
  /** The threads' accesses, and what the forbidden or interesting outcomes mean. */
  readonly says: string;
  /** The name of an outcome, from its index in COUNTS. */
  outcomeName(place: number): string;
}

const FORM_NAMES: Readonly<Record<(typeof FORMS)[number], string>> = {
  atomic: '',
  plain: ', plain',
  flag: ', plain data',
};

const WAITS = ['woken', 'not equal', 'forgotten'] as const;

const PING_PONG: Shape = {
  name: 'ping-pong',
  driver: 'ping-pong',
  role: 'pingPong',
  subject: null,
  form: 0,
  threads: 2,
  forbidden: ['forgotten'],
  says: 'Two threads wake each other. Not equal: the word had changed before the thread slept.',
  outcomeName: (place) => WAITS[place] ?? `outcome ${place}`,
};

export async function findShapes(): Promise<readonly Shape[]> {
  const tests = (await discover()).ofKind('litmus');
  return [...tests.flatMap(formsOf), PING_PONG];
}

function formsOf({ path, spec }: FoundSubject<LitmusSpec>): Shape[] {
  const { shape, threads, program, reordered, forms } = spec;
  const meanings = Object.entries(reordered).map(([outcome, why]) => `${outcome}: ${why}.`);
  return FORMS.flatMap((form, number): Shape[] => {
    if (forms[form] === undefined) return [];
    return [
      {
        name: `${shape}${FORM_NAMES[form]}`,
        driver: 'litmus',
        role: 'run',
        subject: path,
        form: number,
        threads,
        forbidden: forms[form] === 'forbidden' ? Object.keys(reordered) : [],
        says: `${program}. ${meanings.join(' ')}`,
        outcomeName: (place) => outcomeName(spec, place),
      },
    ];
  });
}
