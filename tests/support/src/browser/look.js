// What nobody could read or use on the page that is shown: each list is empty on a good one.
const seen = { faint: [], cut: [], overlapping: [], nameless: [], order: [] };
const text = it => it.textContent.trim().replace(/\s+/g, ' ').slice(0, 60);
const isShown = it => it.checkVisibility({ opacityProperty: true, visibilityProperty: true })
  && it.getBoundingClientRect().width > 1 && it.getBoundingClientRect().right > 0;

const color = text => text.match(/[\d.]+/g).map(Number);
/** What is behind an element. */
const behind = it => {
  for (; it; it = it.parentElement) {
    const [r, g, b, a = 1] = color(getComputedStyle(it).backgroundColor);
    if (a === 1) return [r, g, b];
  }
  return color(getComputedStyle(document.documentElement).colorScheme.includes('dark')
    && matchMedia('(prefers-color-scheme: dark)').matches ? 'rgb(18, 18, 18)' : 'rgb(255, 255, 255)');
};
const luminance = rgb => {
  const [r, g, b] = rgb.map(it => it / 255)
    .map(it => (it <= 0.04045 ? it / 12.92 : ((it + 0.055) / 1.055) ** 2.4));
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
};

// Texts: those elements that have letters of their own, outside of pictures.
const hasText = it => [...it.childNodes].some(node => node.nodeType === 3 && node.data.trim());
const texts = [...document.body.querySelectorAll(':not(svg *, option, script, style, noscript)')]
  .filter(it => hasText(it) && isShown(it));
for (const it of texts) {
  const [one, other] = [color(getComputedStyle(it).color).slice(0, 3), behind(it)].map(luminance);
  const contrast = (Math.max(one, other) + 0.05) / (Math.min(one, other) + 0.05);
  if (contrast < 4.5) seen.faint.push(`${contrast.toFixed(2)}: ${text(it)}`);
  if (it.scrollWidth > it.clientWidth + 1 && getComputedStyle(it).overflowX === 'hidden')
    seen.cut.push(text(it));
}
const { scrollWidth, clientWidth } = document.documentElement;
if (scrollWidth > clientWidth + 1) seen.cut.push(`the page is ${scrollWidth} px, not ${clientWidth}`);

// Lines of text, by their letters.
const lines = texts.filter(it => !it.closest('.wide, ol, pre, .toc')).flatMap(it => {
  const range = document.createRange();
  return [...it.childNodes].filter(node => node.nodeType === 3 && node.data.trim()).flatMap(node => {
    range.selectNodeContents(node);
    return [...range.getClientRects()].map(rect => ({ it, rect }));
  });
});
for (const [index, one] of lines.entries()) {
  for (const other of lines.slice(index + 1)) {
    const [a, b] = [one.rect, other.rect];
    if (a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 4 && b.top < a.bottom - 4)
      seen.overlapping.push(`${text(one.it)} / ${text(other.it)}`);
  }
}

// Texts of pictures lie beside each other, and inside.
for (const picture of [...document.querySelectorAll('svg')].filter(isShown)) {
  const box = picture.getBoundingClientRect();
  const words = [...picture.querySelectorAll('text')].map(it => [text(it), it.getBoundingClientRect()]);
  for (const [index, [word, a]] of words.entries()) {
    if (a.left < box.left - 1 || a.right > box.right + 1) seen.cut.push(`in a picture: ${word}`);
    for (const [other, b] of words.slice(index + 1)) {
      if (a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 4 && b.top < a.bottom - 4)
        seen.overlapping.push(`in a picture: ${word} / ${other}`);
    }
  }
}

// Controls have names, and are reached in the order in which they stand.
const controls = 'a[href], button, input:not([type=hidden]), select, summary, [tabindex]';
for (const it of [...document.querySelectorAll(controls)].filter(isShown)) {
  const labels = [...(it.labels ?? [])].map(text).join('');
  if (!(it.getAttribute('aria-label') || labels || text(it))) seen.nameless.push(it.outerHTML);
  if (it.tabIndex > 0) seen.order.push(it.outerHTML);
}
return seen;
