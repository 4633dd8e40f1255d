/** Gives each block of code a button that copies it. Runs in the page. */

const CONFIRMATION_MS = 2000;

export function addCopyButtons(): void {
  for (const code of document.querySelectorAll('.code code')) {
    const button = Object.assign(document.createElement('button'), { textContent: 'Copy', ariaLive: 'polite' });
    button.addEventListener('click', async () => {
      button.textContent = await copy(code);
      setTimeout(() => {
        button.textContent = 'Copy';
      }, CONFIRMATION_MS);
    });
    code.closest('.code')?.prepend(button);
  }
}

/** Returns what happened. A page that is served without HTTPS has no access to the clipboard. */
async function copy(code: Element): Promise<string> {
  try {
    await navigator.clipboard.writeText(`${code.textContent}\n`);
    return 'Copied';
  } catch {
    getSelection()?.selectAllChildren(code);
    return 'Selected';
  }
}
