/**
 * Generates JavaScript from a thread's blocks. `S` is the state, `b` the thread's base in it, `r` the result of the
 * last step.
 */
import { FAULT, OP, type Site, SLOT } from '../thread-code.ts';
import { type Block, type Instruction, type Origin, reachable, type Step, stops, successors } from './flow.ts';
import { OWN_WORDS } from './liveness.ts';
import type { Layout } from './slots.ts';
import { type Tree, treeText, type Variable } from './tree.ts';

/**
 * The body of `advance(S, b)`, and the sites that it refers to by index.
 *
 * @param tellsTurns - at each stop, SLOT.CALL has the number of iterations without a step since the last one: the caller
 *   charges time for them, and long computations are meant. `advance` then also returns the number of branches that it executed.
 */
export function emit(
  entry: Block,
  layout: Layout,
  ownWords: number,
  tellsTurns = false,
): { body: string; sites: Site[] } {
  const emitter = new Emitter(entry, layout, ownWords, tellsTurns);
  return { body: emitter.body(), sites: emitter.sites };
}

/** A loop with this many iterations without a step counts as endless: in a small program, and in a computation. */
const [MOST_TURNS, MOST_TURNS_TOLD] = [1_000_000, 1_000_000_000];

/** SLOT.PC of a thread after a fault. It never resumes. */
const FAULTED = -1;

class Emitter {
  readonly sites: Site[] = [];
  readonly #entry: Block;
  readonly #layout: Layout;
  readonly #ownWords: number;
  readonly #tellsTurns: boolean;
  readonly #siteNumbers = new Map<string, number>();
  readonly #locals = new Map<Variable, string>();
  /** Blocks with a label. All others are emitted inline where they are jumped to. */
  readonly #labels = new Map<Block, number>();
  /** The variable to which a block first assigns the last step's result. */
  readonly #resultOf = new Map<Block, Variable>();

  constructor(entry: Block, layout: Layout, ownWords: number, tellsTurns: boolean) {
    this.#entry = entry;
    this.#layout = layout;
    this.#ownWords = ownWords;
    this.#tellsTurns = tellsTurns;
  }

  body(): string {
    const blocks = reachable(this.#entry);
    const comingFrom = new Map<Block, number>();
    for (const block of blocks)
      for (const next of successors(block)) {
        comingFrom.set(next, (comingFrom.get(next) ?? 0) + (stops(block) ? 2 : 1));
        if (block.end.is === 'step' && block.end.result) this.#resultOf.set(next, block.end.result);
      }
    for (const block of blocks)
      if (block === this.#entry || block.end.is === 'done' || (comingFrom.get(block) ?? 0) > 1)
        this.#labels.set(block, this.#labels.size);
    const cases = [...this.#labels].map(([block, label]) => `case ${label}: {\n${this.#block(block)}}`);
    const locals = [...this.#locals.values(), 'turns', 'branches', 'i', 'pc'].map((name) => `${name} = 0`);
    return [
      `let ${locals.join(', ')};`,
      `const r = S[b + ${SLOT.RESULT}];`,
      `S[b + ${SLOT.RESULT}] = 0;`,
      `pc = S[b + ${SLOT.PC}];`,
      'for (;;) {',
      'switch (pc) {',
      ...cases,
      `default: ${this.#return()}`,
      '}',
      '}',
    ].join('\n');
  }

  #block(block: Block): string {
    const result = this.#resultOf.get(block);
    const start = result ? `${this.#place(result)} = r;\n` : '';
    return start + block.instructions.map((one) => this.#instruction(one)).join('') + this.#end(block);
  }

  #end(block: Block): string {
    const { end } = block;
    if (end.is === 'jump') return this.#goTo(end.to);
    if (end.is === 'branch') {
      const count = this.#tellsTurns ? 'branches++;\n' : '';
      return `${count}if (${this.#text(end.test)}) {\n${this.#goTo(end.yes)}} else {\n${this.#goTo(end.no)}}\n`;
    }
    if (end.is === 'step') return this.#step(block, end);
    if (end.is === 'fault') return this.#fault(end.fault, '0', end);
    const isDone = end.is === 'done';
    const header = isDone
      ? this.#header({ op: OP.DONE })
      : this.#header({ op: OP.RETURNED, a: this.#text(end.value), call: end.call });
    return header + this.#stop(block, isDone ? block : end.to);
  }

  #goTo(to: Block): string {
    const label = this.#labels.get(to);
    return label === undefined ? this.#block(to) : `pc = ${label};\ncontinue;\n`;
  }

  #step(block: Block, step: Step): string {
    const { op, region, index, a, b, to } = step;
    const isBlind = step.result === null && op >= OP.ADD && op <= OP.EXCHANGE;
    const site = this.#siteNumber(isBlind ? { ...step, site: { ...step.site, isBlind } } : step);
    const operands = { op, a: this.#text(a), b: this.#text(b), site, call: step.call };
    if (!region) return this.#header(operands) + this.#stop(block, to);
    const { at, check } = this.#checked(index, region.length, FAULT.OUT_OF_RANGE, step);
    const address = /^\d+$/.test(at) ? `${region.at + Number(at)}` : `${region.at} + ${at}`;
    return check + this.#header({ ...operands, at: address }) + this.#stop(block, to);
  }

  #instruction(one: Instruction): string {
    if (one.does === 'assign') return this.#assign(one.to, this.#text(one.value));
    if (one.does === 'turn') {
      const most = this.#tellsTurns ? MOST_TURNS_TOLD : MOST_TURNS;
      return `if (++turns > ${most}) {\n${this.#fault(FAULT.ENDLESS, '0', one)}}\n`;
    }
    const { at, check } = this.#checked(one.index, this.#ownWords, FAULT.OUT_OF_RANGE_PRIVATE, one);
    const own = this.#layout.slotOf.get(OWN_WORDS);
    const word = own === undefined ? `S[m + ${at}]` : `S[b + ${own} + ${at}]`;
    return check + (one.does === 'load' ? this.#assign(one.to, word) : `${word} = ${this.#text(one.value)};\n`);
  }

  /** A slot converts to i32 implicitly, a local needs `| 0`. */
  #assign(to: Variable, value: string): string {
    return this.#layout.slotOf.has(to) ? `${this.#place(to)} = ${value};\n` : `${this.#place(to)} = ${value} | 0;\n`;
  }

  /** The index as text, and code that checks its range. */
  #checked(index: Tree, length: number, fault: number, origin: Origin): { at: string; check: string } {
    const text = this.#text(index);
    const isInside = index.is === 'constant' && index.value >= 0 && index.value < length;
    if (isInside) return { at: text, check: '' };
    return {
      at: 'i',
      check: `i = ${text};\nif (!(i >= 0 && i < ${length})) {\n${this.#fault(fault, 'i', origin)}}\n`,
    };
  }

  #fault(fault: number, index: string, origin: Origin): string {
    const place = { site: this.#siteNumber(origin), call: origin.call };
    const header = this.#header({ op: OP.FAULT, a: `${fault}`, b: index, ...place });
    return `${header}S[b + ${SLOT.PC}] = ${FAULTED};\n${this.#return()}\n`;
  }

  #header({ op = 0, at = '0', a = '0', b = '0', site = 0, call = 0 }): string {
    const words: [number, string][] = [
      [SLOT.OP, `${op}`],
      [SLOT.AT, at],
      [SLOT.A, a],
      [SLOT.B, b],
      [SLOT.SITE, `${site}`],
      [SLOT.CALL, `${call}`],
    ];
    return words.map(([slot, value]) => `S[b + ${slot}] = ${value};\n`).join('');
  }

  #stop(block: Block, to: Block): string {
    const cleared = (this.#layout.cleared.get(block) ?? []).map((slot) => `S[b + ${slot}] = 0;\n`);
    if (this.#tellsTurns) cleared.push(`S[b + ${SLOT.CALL}] = turns;\n`);
    return `${cleared.join('')}S[b + ${SLOT.PC}] = ${this.#labels.get(to)};\n${this.#return()}\n`;
  }

  #return(): string {
    return this.#tellsTurns ? 'return branches;' : 'return;';
  }

  /** An access that is inlined several times through the same functions has one number. */
  #siteNumber({ site }: Origin): number {
    const key = JSON.stringify(site);
    const known = this.#siteNumbers.get(key) ?? this.sites.push(site) - 1;
    this.#siteNumbers.set(key, known);
    return known;
  }

  #text(tree: Tree): string {
    return treeText(tree, (variable) => this.#place(variable));
  }

  #place(variable: Variable): string {
    const slot = this.#layout.slotOf.get(variable);
    if (slot !== undefined) return `S[b + ${slot}]`;
    const known = this.#locals.get(variable);
    if (known) return known;
    const name = `${variable.name}$${this.#locals.size}`;
    this.#locals.set(variable, name);
    return name;
  }
}
