// Puts text on the clipboard, also where a page came over plain HTTP from another machine and has no `navigator.clipboard`.

/**
 * @param {string} text
 * @param {HTMLElement} pressed the button whose click allows it
 * @returns {Promise<boolean>} whether it worked
 */
export async function writeClipboard(text, pressed) {
  if (navigator.clipboard) {
    return navigator.clipboard.writeText(text).then(
      () => true,
      () => false,
    );
  }
  const source = Object.assign(document.createElement('textarea'), { value: text, readOnly: true, className: 'away' });
  // Beside the button, because nothing outside a modal dialog can be selected.
  pressed.after(source);
  source.select();
  const isCopied = document.execCommand('copy');
  source.remove();
  pressed.focus();
  return isCopied;
}
