/** The frame of a long page: a navigation that stays in view, beside the parts that it lists. */
import { type Content, type Html, html } from '../../io/html/html.ts';

export const FRAME_SHEET = new URL('frame.css', import.meta.url);

export interface Part {
  readonly id: string;
  readonly title: string;
  readonly content: Content;
  /** They follow the content. Without any content, they join those of the last part, so that no heading stands over folds alone. */
  readonly folds?: readonly Html[];
}

export type PartBody = Pick<Part, 'content' | 'folds'>;

/**
 * `collect` recognizes our pages by the kicker.
 *
 * @param opening - the first screen, with the page's `h1`.
 */
export function renderFrame(name: string, opening: Content, all: readonly Part[]): Html {
  const parts = all.filter(({ content }) => content !== false);
  const strayFolds = all.flatMap(({ content, folds = [] }) => (content === false ? folds : []));
  const links = [{ id: 'content', title: 'Summary' }, ...parts];
  return html`<a class="skip" href="#content">Skip to the summary</a>
<div class="frame">
<nav aria-label="Contents"><p class="kicker">crosscore laboratory / <b>${name}</b></p><ul>${links.map(({ id, title }) => html`<li><a href="#${id}">${title}</a></li>`)}</ul></nav>
<main id="content">
<div class="opening">${opening}</div>
${parts.map(
  ({ id, title, content, folds = [] }, at) => html`<section id="${id}" aria-labelledby="${id}-title">
<h2 id="${id}-title">${title}</h2>
${content}${renderFolds(at === parts.length - 1 ? [...strayFolds, ...folds] : folds)}
</section>
`,
)}</main>
</div>`;
}

function renderFolds(folds: readonly Html[]): Content {
  return folds.length > 0 && html`<div class="folds">${folds}</div>`;
}
