/** The files of docs/reference/schemas, from the definitions that validate each format. */
import { z } from 'zod';
import { COMPARISON_SCHEMA, labComparison } from '../../src/compare/shared/schema.ts';
import { NATIVE_SCHEMA_NAME, nativeResult } from '../../src/results/format/native-result.ts';
import { resultJsonSchema, SCHEMA_NAME } from '../../src/results/format/schema.ts';
import { SUITE_SCHEMA_NAME, suiteJsonSchema } from '../../src/results/format/suite-result.ts';
import { machineProfile } from '../../src/simulate/profile.ts';

const MAX_LINE_LENGTH = 120;

/** The text of each file, by its name. */
export function jsonSchemas(): [name: string, text: string][] {
  const suite = suiteJsonSchema() as { properties: { runs: { items: object } } };
  suite.properties.runs.items = { $ref: fileOf(SCHEMA_NAME) };
  const schemas = {
    [SCHEMA_NAME]: resultJsonSchema(),
    [SUITE_SCHEMA_NAME]: suite,
    [NATIVE_SCHEMA_NAME]: z.toJSONSchema(nativeResult),
    [COMPARISON_SCHEMA]: z.toJSONSchema(labComparison),
    'machine-profile': z.toJSONSchema(machineProfile, { io: 'input' }), // fields with a default are optional
  };
  return Object.entries(schemas).map(([title, schema]) => [fileOf(title), `${compactJson({ title, ...schema })}\n`]);
}

function fileOf(format: string): string {
  return `${format}.schema.json`;
}

/** Indented JSON in which a value that fits takes one line. */
function compactJson(value: unknown, indent = ''): string {
  const line = JSON.stringify(value);
  if (typeof value !== 'object' || value === null || indent.length + line.length <= MAX_LINE_LENGTH) return line;
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  const inner = `${indent}  `;
  const entries = Object.entries(value).map(
    ([key, item]) => `${inner}${Array.isArray(value) ? '' : `${JSON.stringify(key)}: `}${compactJson(item, inner)}`,
  );
  return `${open}\n${entries.join(',\n')}\n${indent}${close}`;
}
