/**
 * Runs in the page, after Chart.js and its plugins. Draws the charts, and opens all tables for print. The page receives
 * this file's text and that of those it imports.
 */
import { addCopyButtons } from './copy-code.ts';
import { followScroll } from './follow-scroll.ts';
import { drawMissing, showCharts } from './live-charts.ts';
import { addSaveButtons } from './save-figures.ts';
import { markWideTables } from './scroll-hints.ts';

const charts = JSON.parse(document.getElementById('charts')?.textContent ?? '{}');
addSaveButtons(charts);
addCopyButtons();
showCharts(charts);
followScroll();
markWideTables();

// Not every browser opens the fold that holds the target of a link.
document.addEventListener('click', ({ target }) => {
  const link = (target as Element).closest<HTMLAnchorElement>('a[href^="#"]');
  const linked = link && document.getElementById(link.hash.slice(1));
  for (const fold of document.querySelectorAll('details')) if (fold.contains(linked)) fold.open = true;
});

addEventListener('beforeprint', () => {
  // A page with many long folds says in its style sheet that it prints only the open ones.
  const opensFolds = getComputedStyle(document.documentElement).getPropertyValue('--print-folds') !== 'open-only';
  for (const details of opensFolds ? document.querySelectorAll<HTMLDetailsElement>('details:not([open])') : []) {
    details.dataset.closed = '';
    details.open = true;
  }
  drawMissing(); // the toggle events come after the page is printed
});
addEventListener('afterprint', () => {
  for (const details of document.querySelectorAll<HTMLDetailsElement>('details[data-closed]')) {
    delete details.dataset.closed;
    details.open = false;
  }
});
