/** Random updates and merges, compared with the specification: a replica reflects exactly the updates that it knows of. */
import { fewestEvents, frozenCopy, type Random, shown } from 'crosscore/exercise';
import { type Data, NO_COUNT, NO_ITEMS } from './replicas.ts';

/** Some names begin with others. */
const NODES = ['n0', 'n1', 'n10', 'n2'];
const ITEMS = ['tea', 'teapot', 'milk'];

type Action = 'counts' | 'adds' | 'removes' | 'merges';
/** `what`: an item, or the node whose replica is merged. */
interface Step {
  readonly node: string;
  readonly does: Action;
  readonly what: string;
}

/** An update. A removal cancels the additions that its node knew. */
interface Update extends Step {
  readonly known: ReadonlySet<Update>;
}

/** The shortest part of a random history after which a replica is wrong, as a sentence. */
export function wrongHistory(data: Data, length: number, random: Random): string | undefined {
  const anyOf = <T>(items: readonly T[]): T => items[random.below(items.length)];
  const nodes = NODES.slice(0, 2 + random.below(3));
  const steps = Array.from({ length }, (): Step => {
    const does = anyOf<Action>(['counts', 'counts', 'adds', 'removes', 'merges', 'merges']);
    return { node: anyOf(nodes), does, what: does === 'counts' ? '' : anyOf(does === 'merges' ? nodes : ITEMS) };
  });
  const fails = (some: readonly Step[]): boolean => complaint(data, some) !== undefined;
  return fails(steps) ? complaint(data, fewestEvents(steps, fails)) : undefined;
}

function complaint(data: Data, steps: readonly Step[]): string | undefined {
  const empty = { counter: NO_COUNT, items: NO_ITEMS, known: new Set<Update>() };
  const replicas = Object.fromEntries(NODES.map((node) => [node, { ...empty }]));
  for (const [nth, step] of steps.entries()) {
    const { node, does, what } = step;
    const own = replicas[node];
    if (does === 'counts') own.counter = frozenCopy(data.count(own.counter, node));
    else if (does === 'adds') own.items = frozenCopy(data.add(own.items, what, `t${nth}`));
    else if (does === 'removes') own.items = frozenCopy(data.remove(own.items, what));
    else {
      own.counter = frozenCopy(data.mergeCounters(own.counter, replicas[what].counter));
      own.items = frozenCopy(data.mergeItems(own.items, replicas[what].items));
    }
    own.known = own.known.union(does === 'merges' ? replicas[what].known : new Set([{ ...step, known: own.known }]));

    const all = (action: Action): Update[] => [...own.known].filter((update) => update.does === action);
    const removals = all('removes');
    const live = all('adds').filter(
      (added) => !removals.some(({ what, known }) => what === added.what && known.has(added)),
    );
    const [total, list] = [all('counts').length, [...new Set(live.map(({ what }) => what))].sort()];
    const wrong = (expected: unknown, found: unknown, state: unknown): string => {
      const story = steps.slice(0, nth + 1).map(({ node, does, what }) => `${node} ${does} ${what}`.trim());
      return `${story.join(', ')}. Now ${node} must have ${shown(expected)}, but has ${shown(found)}: ${shown(state)}.`;
    };
    if (data.total(own.counter) !== total) return wrong(total, data.total(own.counter), own.counter);
    if (data.list(own.items).join() !== list.join()) return wrong(list, data.list(own.items), own.items);
  }
}
