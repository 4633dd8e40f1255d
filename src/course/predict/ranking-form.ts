import type { Findings } from '../../lab/conclude/findings.ts';
import type { RankingAsked } from '../../lab/conclude/predictions.ts';
import { figureValue } from '../../results/text/figure-text.ts';
import { judge } from './judge.ts';
import type { Form, Mark } from './mark.ts';
import { nameIn } from './names.ts';

/** A saved ranking may have a name that its question no longer asks for. */
const MAX_OTHER_NAMES = 1;

export function rankingForm({ asks, among }: RankingAsked): Form {
  const names = Object.keys(among);
  const list = names.join(', ');
  const isWhole = asks === 'ranking';
  return {
    hint: isWhole
      ? `Names to sort: ${list}. Type them all, the fastest first. Right unless the run clearly shows two of them in reverse order.`
      : `One of: ${list}. Right unless the run clearly shows that another one is ${asks === 'fastest' ? 'faster' : 'slower'}.`,
    example: isWhole ? list : names[0],
    read(text) {
      const words = isWhole ? text.split(/[,;>]/.test(text) ? /[,;>]/ : /\s+/) : [text];
      const typed = words.map((word) => nameIn(names, word));
      const chosen = typed.filter((name) => name !== null);
      const isComplete = chosen.length === (isWhole ? names.length : 1) && new Set(chosen).size === chosen.length;
      if (!isComplete || typed.length > chosen.length + MAX_OTHER_NAMES) return null;
      const others = names.filter((name) => !chosen.includes(name));
      const groups = asks === 'slowest' ? [others, chosen] : [...chosen.map((name) => [name]), others];
      return (found) => mark(found, among, groups);
    },
  };
}

/** The claim: what is in a group is no slower than what is in later ones. */
function mark(found: Findings, among: RankingAsked['among'], groups: readonly (readonly string[])[]): Mark {
  const judged = Object.entries(among).map(([name, rows]) => ({ name, mark: judge(found, { rows }, {}) }));
  const measured = judged
    .flatMap(({ name, mark: { figure } }) => (figure ? [{ name, figure }] : []))
    .sort((a, b) => a.figure.estimate - b.figure.estimate)
    .map(({ name, figure }) => `${name} (${figureValue(figure)})`)
    .join(', ');
  const missing = judged.find(({ mark: { figure } }) => !figure);
  if (missing) return { ...missing.mark, measured };

  const rowOf = (name: string) => found.select(among[name], '', among[name].backend ?? 'wasm')[0];
  const pairs = groups.flatMap((group, at) => {
    const later = groups
      .slice(at + 1)
      .flat()
      .map(rowOf);
    return group.flatMap((name) => later.map((other) => found.figure(rowOf(name), other)));
  });
  const marks = pairs.map((pair) => judge(found, () => pair, 'not slower'));
  const { figure, ...decisive } = (['wrong', 'right'] as const)
    .flatMap((verdict) => marks.find((one) => one.verdict === verdict) ?? [])
    .concat(marks)[0];
  return { ...decisive, measured };
}
