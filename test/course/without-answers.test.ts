import { expect, test } from 'vitest';
import { withHintsOnly, withoutAnswers } from '../../src/course/without-answers.ts';

test.for([
  ['plain', '<details><summary>Why</summary>\n\nSECRET\n\n</details>'],
  ['nested', '<details open>\nSECRET\n<details><summary>More</summary>SECRET</details>\nSECRET\n</details>'],
  ['indented', '   <details>\n   SECRET\n   </details>'],
  ['upper-case', '<DETAILS>SECRET</DETAILS >'],
  ['commented-out', '<!--\n<details>SECRET</details>\n-->\n<!-- <details> --><details>SECRET</details>'],
  ['repeated', '<details>SECRET</details>\n<details>SECRET</details>'],
  ['quoting', '<details>\n\n```html\n</details>\n```\n\n`</details>` SECRET\n</details>'],
])('a %s answer is removed', ([, answer]) => {
  expect(withoutAnswers(`Question?\n\n${answer}\n\nFurther reading\n`)).toBe('Question?\n\nFurther reading\n');
});

test('an answer that is not closed runs to the end', () => {
  expect(withoutAnswers('Question?\n<details>\nSECRET\n')).toBe('Question?\n');
});

test.for(['- ```js\n  code\n  ```', '```inline``` code'])('an answer after %j is removed', (code) => {
  const handout = `${code}\n\n<details>SECRET</details>\n\n\`\`\`\nmore\n\`\`\`\n`;
  expect(withoutAnswers(handout)).not.toContain('SECRET');
});

test('a tag in code is no answer', () => {
  const handout = 'Write `<details>`:\n\n~~~\n<details>\n~~~\n\n<!-- a comment -->\nEnd\n';
  expect(withoutAnswers(handout)).toBe(handout);
});

test('a hint can be kept, without the answers in it and around it', () => {
  const why = '<details><summary>Why</summary>SECRET</details>';
  const hint = (inner: string): string => `<details><summary>Hint</summary>\n\nBack off.${inner}\n\n</details>`;
  const handout = `Question?\n\n${hint(why)}\n\n${why}\n\n<details>${hint('')}</details>\n`;
  expect(withHintsOnly(handout)).toBe(`Question?\n\n${hint('')}\n`);
});
