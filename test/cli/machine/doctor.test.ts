import { expect, test } from 'vitest';
import { renderDiagnosis } from '../../../src/cli/machine/doctor-print.ts';
import { textWidth } from '../../../src/io/text-width.ts';
import { diagnose } from '../../../src/machine/doctor/diagnosis.ts';
import { examination, processes } from '../../machine/doctor-examination.ts';
import { callAll } from '../calls.ts';

const [json, text] = callAll([['doctor', '--json'], ['doctor']]);

test('--json gives findings, counts and verdict alone on stdout, with a fix or null for each', () => {
  const { code, stdout, stderr } = json;
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  const { findings, counts, verdict } = JSON.parse(stdout);
  expect(findings).toHaveLength(counts.disturbs + counts.note + counts.unknown + counts.fine);
  expect(verdict).toMatch(/\.$/);
  for (const finding of findings)
    expect(Object.keys(finding)).toEqual(['code', 'what', 'verdict', 'sentence', 'evidence', 'fix']);
  expect(new Set(findings.map(({ code }: { code: string }) => code)).size).toBe(findings.length);
});

test('the text ends with the verdict and has no escape codes', () => {
  const { code, stdout, stderr } = text;
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  expect(stdout).toMatch(/\n\n(Nothing found that disturbs|\d+ problems? disturbs? measurements)[\s\S]*\.\n$/);
  expect(stdout).not.toContain('\x1b');
});

const governor = '/sys/devices/system/cpu/cpu0/cpufreq/scaling_governor';
const spoilt = diagnose(
  examination({
    machine: { hypervisor: true },
    files: { [governor]: 'powersave\n', '/proc/sys/kernel/randomize_va_space': '2\n' },
    after: processes({ pid: 7, name: 'a\x1b[31mb', ticks: 40 }),
  }),
);

test.each([40, 80, 200])('text keeps to %i columns, and commands stay whole', (columns) => {
  const lines = renderDiagnosis(spoilt, columns).split('\n');
  const isFix = (line: string) => line.startsWith('  fix:  ');
  expect(lines.filter((line) => !isFix(line) && textWidth(line) > columns)).toEqual([]);
  expect(lines.filter(isFix)).toContain('  fix:  sudo cpupower frequency-set -g performance');
});

test('what disturbs comes first, then notes, what is unknown, what is fine, the verdict', () => {
  const text = renderDiagnosis(spoilt, 100);
  const order = [
    'Problems\n- other programs:',
    '\n- frequency governor:',
    '\nNotes\n- ',
    '\nUnknown: ',
    '\nOK: ',
    '\n2 problems disturb',
  ];
  const places = order.map((part) => text.indexOf(part));
  expect(places).toEqual([...places].sort((a, b) => a - b));
  expect(places[0]).toBe(0);
  expect(text).not.toContain('\x1b');
});
