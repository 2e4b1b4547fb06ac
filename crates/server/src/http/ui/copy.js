// The copy buttons of code blocks. One listener also serves blocks that arrive in an event stream.

/** How long a button confirms the copy, in ms. */
const CONFIRM_MS = 1500;

/** Copies without the Clipboard API, which browsers offer only over HTTPS or on localhost. */
const copyBySelection = text => {
  const fill = event => {
    event.clipboardData.setData('text/plain', text);
    event.preventDefault();
  };
  document.addEventListener('copy', fill);
  const isCopied = document.execCommand('copy');
  document.removeEventListener('copy', fill);
  return isCopied;
};

const copy = async text => {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copyBySelection(text);
  }
};

document.addEventListener('click', async event => {
  const button = event.target.closest('button.copy');
  if (!button) return;
  const code = button.parentElement.querySelector('code');
  // Of a terminal session, only the commands are copied.
  const commands = [...code.querySelectorAll('.hl-input')].map(it => it.textContent).join('');
  const isCopied = await copy(commands.trimEnd() || code.textContent);
  if (!isCopied) getSelection().selectAllChildren(code);
  const status = document.getElementById('stream-end');
  status.textContent = isCopied ? 'Copied' : 'Copying failed. Copy the selected code by hand.';
  button.classList.toggle('copied', isCopied);
  setTimeout(() => {
    button.classList.remove('copied');
    status.textContent = '';
  }, CONFIRM_MS);
});
