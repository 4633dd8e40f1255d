/** Marks each table that is wider than the page, for the hint in frame.css. Runs in the page. */

export function markWideTables(): void {
  // A table in a fold gets its size when the fold is opened.
  const observer = new ResizeObserver((entries) => {
    for (const { target } of entries) target.classList.toggle('wide', target.scrollWidth > target.clientWidth + 1);
  });
  for (const region of document.querySelectorAll('.scroll')) observer.observe(region);
}
