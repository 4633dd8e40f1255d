/** Runs in the page of a collection: a click on a column's head sorts the machines. */

for (const wrapper of document.querySelectorAll<HTMLElement>('.sortable')) makeSortable(wrapper);

function makeSortable(wrapper: HTMLElement): void {
  const rows = [...wrapper.querySelectorAll('tbody tr')];
  const columns: (number | null)[][] = [[...rows.keys()], ...JSON.parse(wrapper.dataset.keys ?? '[]')];
  const corner = document.createElement('th');
  corner.scope = 'col';
  corner.ariaSort = 'ascending';
  corner.append('Machine');
  wrapper.querySelector('thead td')?.replaceWith(corner);
  for (const [at, head] of wrapper.querySelectorAll('thead th').entries()) {
    const button = document.createElement('button');
    button.append(...head.childNodes);
    button.addEventListener('click', () => sortBy(head, rows, columns[at]));
    head.append(button);
  }
}

/** Times start with the fastest. Rows without a value stay last in both directions. */
function sortBy(head: Element, rows: readonly Element[], keys: readonly (number | null)[]): void {
  const isDescending = head.ariaSort === 'ascending';
  for (const other of head.parentElement?.children ?? []) other.ariaSort = null;
  head.ariaSort = isDescending ? 'descending' : 'ascending';
  const ranks = keys.map((key) => (key === null ? Number.MAX_VALUE : key * (isDescending ? -1 : 1)));
  const order = [...rows.keys()].sort((a, b) => ranks[a] - ranks[b]);
  rows[0].parentElement?.append(...order.map((at) => rows[at]));
}
