/** The code that a lab prints. A line `// name.js` starts a file (docs/reference/formats.md). */
import { type Html, html } from '../../io/html/html.ts';

const START_OF_FILE = /\n+(?=\/\/ [\w.-]+\.[cm]?[jt]s\b)/;

/** Renders a block for each file. The page's script gives each a button that copies it. */
export function renderCode(code: string): Html[] {
  return code
    .split(START_OF_FILE)
    .map((file) => html`<div class="code"><pre tabindex="0"><code>${file}</code></pre></div>\n`);
}
