import type { LitmusSpec } from '../contract.ts';

export { FORMS } from '../results/values/outcomes.ts';

/** The name of an outcome, such as `1,0`, from what `access` and `finals` returned, combined with `|`. */
export function outcomeName({ values }: Pick<LitmusSpec, 'values'>, outcome: number): string {
  return values.map((_, value) => (outcome >> (2 * value)) & 3).join();
}
