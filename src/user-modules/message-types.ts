/** The `type` with which a channel or a ring carries all messages of a sample. Numbers are declared as `f64`, which holds any. */
import { types } from 'node:util';
import type { MessageShape } from '../contract.ts';
import { printable } from '../io/printable.ts';
import { typeName } from '../library/memory/quoted.ts';
import { describe, FIELD_TYPES, parseFields } from '../library/queues/fields.ts';

type Declared = Pick<MessageShape, 'fields' | 'arrayType' | 'blockLength' | 'obstacles'>;
type Fields = NonNullable<MessageShape['fields']>;
type Plain = Readonly<Record<string, unknown>>;

const FIELD_CHOICES = ['f64', 'string', 'boolean', 'i64'] as const;

/** @param messages - structured clones, so that reading them runs none of the user's code. */
export function declaredTypes(messages: readonly unknown[]): Declared {
  const kinds = [...new Set(messages.map(kindOf))];
  if (kinds.length > 1) return neither(`one message is ${kinds[0]} and another ${kinds[1]}`);
  const [first] = messages;
  if (typeName(first) === 'Object') return ofRecords(messages as readonly Plain[]);

  const whyNot = `it is ${kinds[0]}`;
  const obstacles = { declaredChannel: whyNot };
  if (messages.every(isInt32)) return { obstacles };
  if (typeof first === 'number') return { arrayType: 'Float64Array', obstacles };
  if (messages.every(FIELD_TYPES.i64.accepts)) return { arrayType: 'BigInt64Array', obstacles };
  if (!types.isTypedArray(first)) return neither(whyNot);
  if ((messages as readonly NodeJS.TypedArray[]).some(({ length }) => length !== first.length || length === 0))
    return { obstacles: { ...obstacles, ring: 'its length varies' } };
  return { arrayType: typeName(first), blockLength: first.length, obstacles };
}

function ofRecords(records: readonly Plain[]): Declared {
  const names = [...new Set(records.flatMap((record) => Object.keys(record)))];
  const declared: [string, Fields[string]][] = [];
  for (const name of names) {
    const values = records.map((record) => (Object.hasOwn(record, name) ? record[name] : undefined));
    const type = FIELD_CHOICES.find((choice) => values.every(FIELD_TYPES[choice].accepts));
    if (type === undefined) return neither(`${quoted(name)} ${whyUndeclarable(values)}`);
    declared.push([name, type]);
  }
  const fields: Fields = Object.fromEntries(declared);
  try {
    parseFields(fields);
  } catch {
    return neither(`its ${names.length} fields cannot be declared`);
  }
  const text = names.find((name) => fields[name] === 'string');
  return { fields, obstacles: text === undefined ? {} : { ring: `${quoted(text)} is a string` } };
}

function whyUndeclarable(values: readonly unknown[]): string {
  if (values.includes(undefined)) return 'is optional';
  const kinds = [...new Set(values.map(kindOf))];
  if (kinds.length > 1) return `is sometimes ${kinds[0]} and sometimes ${kinds[1]}`;
  return typeof values[0] === 'bigint' ? 'exceeds a signed 64-bit integer' : `is ${kinds[0]}`;
}

function neither(whyNot: string): Declared {
  return { obstacles: { declaredChannel: whyNot, ring: whyNot } };
}

/** Reports are shared, so this names no value. */
function kindOf(value: unknown): string {
  if (value === null) return 'null';
  if (typeof value !== 'object') return `a ${typeof value}`;
  return typeName(value) === 'Object' ? 'an object' : describe(value);
}

function isInt32(value: unknown): boolean {
  return typeof value === 'number' && Object.is(value, value | 0);
}

function quoted(name: string): string {
  return `\`${printable(name)}\``;
}
