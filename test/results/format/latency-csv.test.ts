import { expect, test } from 'vitest';
import { readLatencyCsv } from '../../../src/results/format/latency-csv.ts';

const read = (text: string) => readLatencyCsv(Buffer.from(text));

test.for([
  ['as the tool prints it', ',,\n7.5,,\n20,21,\n'],
  ['with carriage returns, a byte-order mark and blank lines', '\ufeff,,\r\n7.5,,\r\n20,21,\r\n\r\n,,\r\n'],
  ['from a spreadsheet with decimal commas', 'sep=;\n;;\n"7,5";;\n20;2,1E+01;\n'],
  ['without its empty fields', '7.5\n20\t21'],
  ['with a separator after every line', ',,,\n7.5,,,\n20,21,,\n'],
  ['with zeros on the diagonal and above it', '0,0,0\n7.5,0,0\n20,21,0\n'],
  ['as a triangle with its diagonal', '0\n7.5 0\n20 21 0\n'],
  [
    'as c2clat prints it, between prompts',
    '$ ./c2clat\n CPU  0  1  2\n   0  0  8 20\n   1  7  0 21\n   2 20 21  0\n$ \n',
  ],
  ['with both directions', ',8,20\n7,,22\n20,20,\n'],
])('a matrix is read %s', ([, text]) => {
  expect(read(text)).toEqual([
    { cpus: [0, 1], ns: 7.5 },
    { cpus: [0, 2], ns: 20 },
    { cpus: [1, 2], ns: 21 },
  ]);
});

test.for([
  ['', 'no latencies'],
  ['Num cores: 2\n', '"Num cores: 2" instead of nanoseconds in field 1 of line 1'],
  [',,\n7,,\n20,-1,\n', '"-1" instead of nanoseconds in field 2 of line 3'],
  [',,\n7,,\n20,,\n', '1 value instead of 2 on line 3'],
  [',,\n7,,\n20,,21\n', 'a value in field 3 of line 3, which should be empty'],
  [',,,,\n7,,,,\n20,21,,,\n', '3 lines for 5 CPUs'],
  ['0,0\n0,0\n', 'only latencies of 0 ns'],
  ['CPU 0 1 2\n0 0 7 20\n1 7 0 21\n', '2 lines for 3 CPUs'],
  ['CPU 0 1\n0 0 7\n2 7 0\n', 'no row of CPU 1 on line 3'],
  [',,,\n7,,,\n20,2', '3 lines for 4 CPUs'],
])('%j is rejected with its place', ([text, message]) => {
  expect(() => read(text)).toThrow(message);
});

test('a pair with 0 ns is left out', () => {
  expect(read(',,\n0,,\n20,21,\n').map(({ cpus }) => cpus)).toEqual([
    [0, 2],
    [1, 2],
  ]);
});

test('a header names the CPUs', () => {
  expect(read('CPU 2 6\n2 0 40\n6 40 0\n')).toEqual([{ cpus: [2, 6], ns: 40 }]);
});
