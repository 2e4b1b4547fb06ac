// Enhances the manual: search results while typing, and the current section in the contents.

/** How long typing must pause before a search, in ms. */
const DEBOUNCE_MS = 120;

const form = document.querySelector('form.search');
const input = form.elements.q;
const popup = form.querySelector('.popup');
let timer, request;

const close = () => {
  clearTimeout(timer);
  request?.abort();
  popup.replaceChildren();
};

/** Shows the list from the server's results page. If that fails, Enter still submits the form. */
const search = async () => {
  request?.abort();
  request = new AbortController();
  const url = `${form.action}?${new URLSearchParams({ q: input.value })}`;
  try {
    const reply = await fetch(url, { headers: { accept: 'text/html' }, signal: request.signal });
    const page = new DOMParser().parseFromString(await reply.text(), 'text/html');
    popup.replaceChildren(...page.querySelectorAll('.results'));
  } catch (error) {
    if (error.name !== 'AbortError') close();
  }
};

input.addEventListener('input', () => {
  clearTimeout(timer);
  if (input.value.trim()) timer = setTimeout(search, DEBOUNCE_MS);
  else close();
});

form.addEventListener('keydown', event => {
  if (event.key === 'Escape') {
    input.focus();
    close();
  }
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!step) return;
  event.preventDefault();
  const stops = [input, ...popup.querySelectorAll('a')];
  stops.at((stops.indexOf(document.activeElement) + step) % stops.length).focus();
});

document.addEventListener('click', event => { if (event.target !== input) close(); });
document.addEventListener('focusin', event => { if (!form.contains(event.target)) close(); });

document.addEventListener('keydown', event => {
  const hasModifier = event.ctrlKey || event.metaKey;
  const isShortcut = hasModifier ? event.key === 'k' : event.key === '/' && event.target !== input;
  if (!isShortcut) return;
  event.preventDefault();
  input.focus();
  input.select();
});

/** A section is current once its heading is this close to the top of the window, in px. */
const CURRENT_PX = 120;
const entries = [...document.querySelectorAll('aside.toc a')];
const headingOf = entry => document.getElementById(decodeURIComponent(entry.hash.slice(1)));

const markSection = () => {
  const current = entries.findLast(it => headingOf(it).getBoundingClientRect().top < CURRENT_PX);
  for (const entry of entries) entry.ariaCurrent = entry === current ? 'location' : null;
};
addEventListener('scroll', markSection, { passive: true });
markSection();
