import { type AnyNode, type Function as FunctionNode, type Program, parse } from 'acorn';
import { nodesOf } from '../kernel/dialect/nodes.ts';

/** Parses the source of a function, a method or a class. Returns `undefined` for native code. */
export function parseFunction(run: object): Program | undefined {
  const source = Function.prototype.toString.call(run);
  const options = { ecmaVersion: 'latest', ranges: true, allowImportExportEverywhere: true } as const;
  for (const text of [`(${source})`, `({${source}})`]) {
    try {
      return parse(text, { ...options, checkPrivateFields: false });
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
    }
  }
  return undefined;
}

export function firstParameter(program: Program): AnyNode | undefined {
  const outermost = nodesOf(program).find(({ node }) => 'params' in node)?.node as FunctionNode | undefined;
  return outermost?.params[0];
}
