/**
 * Recognizes the functions whose source shows all that they write, so that their loops need no check of the data. Such
 * a function calls only `Math` and `Atomics`, and writes only to variables, to arrays that it creates, and to elements of the
 * data's properties. This is an allowlist of tokens, not a parser: anything else is unknown, and its loops are checked.
 */

type Tokens = readonly string[];

const TOKEN = /\/\/.*|\/\*[\s\S]*?\*\/|[\w$]+|[=!]==?|=>|\+\+|--|\?\.|(?:<<|>>>?|\*\*|&&|\|\||\?\?|[-+*/%&|^<>])=?|\S/g;
const COMMENT = /^\/[/*]/;
const WORD = /^[\w$]+$/;
const OPERATOR = /^[-+*/%&|^<>=!~?:;,([{]+$/;
const CLOSER_OR_DOT = /^(?:[)\]}]|\??\.)$/;
const ASSIGNMENT = /^(?:(?:<<|>>>?|\*\*|&&|\|\||\?\?|[-+*/%&|^])?=|of|in)$/;
/** These write or run other code without parentheses. `native` stands for the source of a bound function. */
const OPAQUE_WORD = /^(?:new|delete|class|using|instanceof|native)$/;
const KEYWORD_BEFORE_GROUP = /^(?:if|for|while|switch|return)$/;
/** What may follow a complete expression. Without semicolons, that is the first word of the next statement. */
const END_OF_VALUE = /^(?:[;,}]|[\w$]+)$/;
const BUILT_INS = /* @__PURE__ */ new Map<string, object>([
  ['Math', Math],
  ['Atomics', Atomics],
]);
const DECLARATION = /^(?:const|let|var)$/;
/** Matches up to the end of the parameters `(from, to, { a, b }`, with the tokens joined by spaces. */
const DESTRUCTURING_HEAD = /^(?:[\w$]+ )*\( [\w$]+ , [\w$]+ , \{ ([\w$ ,]+) \}/;
/** Matches the parameters `(from, to, data)`, and a first statement `const { a, b } = data;`. */
const NAMING_HEAD =
  /^(?:[\w$]+ )*\( [\w$]+ , [\w$]+ , ([\w$]+) [\w$ ,]*\) (?:=> )?\{(?: const \{ ([\w$ ,]+) \} = \1 [;\w$])?/;

/** Returns the properties of the data whose elements a function assigns, or undefined if it may write anything else. */
export function writtenArrays(source: string): string[] | undefined {
  const tokens = (source.match(TOKEN) ?? []).filter((token) => !COMMENT.test(token));
  const written = new Set<string>();
  for (const [at, token] of tokens.entries()) {
    if (isOpaque(tokens, at)) return undefined;
    const isUpdate = token === '++' || token === '--';
    if (isUpdate && mayStartMember(tokens, at + 1)) return undefined;
    if (!isUpdate && !ASSIGNMENT.test(token)) continue;
    if (isBareWord(tokens, at - 1) || OPERATOR.test(tokens[at - 1])) continue;

    // The target must be `name[…]`, `data.name[…]`, or the pattern of a declaration.
    const owner = openingBracket(tokens, at - 1) - 1;
    const isPattern = isBareWord(tokens, owner) && DECLARATION.test(tokens[owner]);
    if (isPattern || isLocalArray(tokens, owner)) continue;
    if (!isDataProperty(tokens, owner)) return undefined;
    written.add(tokens[owner]);
  }
  return [...written];
}

/** Whether the token may call unknown code, or start a string or a regular expression, which could hide other tokens. */
function isOpaque(tokens: Tokens, at: number): boolean {
  const token = tokens[at];
  if (WORD.test(token)) return OPAQUE_WORD.test(token);
  if (token.startsWith('/')) return OPERATOR.test(tokens[at - 1]);
  if (token !== '(') return !OPERATOR.test(token) && !CLOSER_OR_DOT.test(token);
  const opensParameters = at === tokens.findIndex((other) => !WORD.test(other));
  if (opensParameters || OPERATOR.test(tokens[at - 1]) || isBuiltInCall(tokens, at)) return false;
  if (tokens[at - 1] === 'push' && tokens[at - 2] === '.') return !isLocalArray(tokens, at - 3);
  return !(isBareWord(tokens, at - 1) && KEYWORD_BEFORE_GROUP.test(tokens[at - 1]));
}

/** Whether this is the parenthesis of `Math.name(` or `Atomics.name(`. */
function isBuiltInCall(tokens: Tokens, at: number): boolean {
  if (tokens[at] !== '(' || tokens[at - 2] !== '.' || !isBareWord(tokens, at - 3)) return false;
  // A helper that a program has assigned to `Math` is enumerable.
  return Object.getOwnPropertyDescriptor(BUILT_INS.get(tokens[at - 3]) ?? {}, tokens[at - 1])?.enumerable === false;
}

/** Whether the token is a word, but not the name of a property. */
function isBareWord(tokens: Tokens, at: number): boolean {
  return WORD.test(tokens[at] ?? '') && !tokens[at - 1]?.endsWith('.');
}

function isDereferenced(tokens: Tokens, at: number): boolean {
  return tokens[at + 1] === '[' || tokens[at + 1] === '.';
}

function mayStartMember(tokens: Tokens, at: number): boolean {
  return isBareWord(tokens, at) ? isDereferenced(tokens, at) : ['(', '[', '{'].includes(tokens[at]);
}

/** Returns the index of the square bracket or brace that the token closes, or -1. */
function openingBracket(tokens: Tokens, closing: number): number {
  if (tokens[closing] !== ']' && tokens[closing] !== '}') return -1;
  let depth = 0;
  for (let at = closing; at >= 0; at--) {
    if (tokens[at] === ']' || tokens[at] === '}') depth++;
    if (tokens[at] === '[' || tokens[at] === '{') depth--;
    if (depth === 0) return at;
  }
  return -1;
}

/** Whether the token names a property of the data: as `data.name`, or destructured. */
function isDataProperty(tokens: Tokens, at: number): boolean {
  const text = tokens.join(' ');
  const [, parameter, inStatement] = NAMING_HEAD.exec(text) ?? [];
  if (tokens[at - 1] === '.')
    return tokens[at - 2] === parameter && isBareWord(tokens, at - 2) && bindingsOf(tokens, parameter).length === 1;
  const destructured = (DESTRUCTURING_HEAD.exec(text)?.[1] ?? inStatement)?.split(' ') ?? [];
  return isBareWord(tokens, at) && destructured.includes(tokens[at]) && bindingsOf(tokens, tokens[at]).length === 1;
}

/** Whether the token names an array that the function's outermost block creates with `const name = [];`. */
function isLocalArray(tokens: Tokens, at: number): boolean {
  const [binding, ...others] = isBareWord(tokens, at) ? bindingsOf(tokens, tokens[at]) : [];
  if (binding === undefined || others.length > 0) return false;
  const countBefore = (wanted: string): number => tokens.slice(0, binding).filter((token) => token === wanted).length;
  const isOutermost = countBefore('{') - countBefore('}') === 1 && countBefore('(') === countBefore(')');
  const isEmptyArray =
    tokens.slice(binding + 1, binding + 4).join('') === '=[]' && END_OF_VALUE.test(tokens[binding + 4]);
  return isOutermost && isEmptyArray && DECLARATION.test(tokens[binding - 1]);
}

/** Returns the indexes at which the name may be declared or assigned. */
function bindingsOf(tokens: Tokens, name: string): number[] {
  return [...tokens.keys()].filter((at) => {
    const isFirstArgument = isBuiltInCall(tokens, at - 1) && tokens[at + 1] === ',';
    const isFinalValue = ['return', '='].includes(tokens[at - 1]) && END_OF_VALUE.test(tokens[at + 1] ?? '');
    return tokens[at] === name && !isDereferenced(tokens, at) && !isFirstArgument && !isFinalValue;
  });
}
