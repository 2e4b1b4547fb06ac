// A report as one small page that needs nothing else.

import { cellOf, titleOf } from './text.js';

/** Text that HTML and XML take as text, in an attribute too. */
export function escaped(value) {
  const entities = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', '\'': '&#39;' };
  return cellOf(value).replace(/[&<>"']/g, (it) => entities[it]);
}

const STYLE = `
  :root { color-scheme: light dark; }
  body { font: 15px/1.5 system-ui, sans-serif; margin: 2em auto; max-width: 75em; padding: 0 1em; }
  h1 { font-size: clamp(1.15em, 4vw, 1.6em); line-height: 1.3; }
  h1, p { overflow-wrap: anywhere; }
  p { margin: 0.4em 0; }
  .scroll { margin: 1.2em 0; overflow-x: auto; }
  table { border-collapse: collapse; font-variant-numeric: tabular-nums; }
  tr { border-bottom: 1px solid #8884; }
  tbody + tbody { border-top: 2px solid #8888; }
  th, td { padding: 0.2em clamp(0.3em, 1vw, 0.7em); text-align: right; vertical-align: baseline; white-space: nowrap; }
  th:first-child, td:first-child { text-align: left; }
  .facts td:last-child { text-align: left; white-space: normal; }
  .thresholds th, .thresholds td { text-align: left; }
  .thresholds td:first-child { overflow-wrap: anywhere; white-space: normal; }
  .failed { color: #b00020; }
  @media (max-width: 30em) { table { font-size: 13px; } }
  @media (prefers-color-scheme: dark) { .failed { color: #ff8a80; } }`;

/**
 * @param {string} line
 * @returns {string} With its names in backticks as code.
 */
function marked(line) {
  return escaped(line).replace(/`([^`]+)`/g, '<code>$1</code>');
}

function rowOf(cells, kind) {
  return `<tr>${cells.map((it) => `<${kind}>${escaped(it)}</${kind}>`).join('')}</tr>`;
}

/**
 * @param {string} kind The table's class.
 * @param {string} content
 * @returns {string} A table that scrolls by itself if the screen is too narrow for it.
 */
function scrolling(kind, content) {
  return `<div class="scroll"><table class="${kind}">${content}</table></div>`;
}

/** A table without a header has a name, a value and maybe a remark in each row. An empty row begins a group. */
function tableOf({ header, rows }) {
  if (header) {
    const body = rows.map((cells) => rowOf(cells, 'td')).join('\n');
    return scrolling('comparison', `<thead>${rowOf(header, 'th')}</thead><tbody>${body}</tbody>`);
  }
  const body = rows.map(([name, value, remark = '']) => (name ? rowOf([name, value, remark], 'td') : '</tbody><tbody>'));
  return scrolling('facts', `<tbody>${body.join('\n')}</tbody>`);
}

function thresholdsOf(thresholds) {
  const rows = thresholds.map(({ metric, threshold, ok, value }) => {
    const cells = rowOf([metric, threshold, value, ok ? 'passed' : 'failed'], 'td');
    return ok ? cells : cells.replace('<tr>', '<tr class="failed">');
  });
  const head = rowOf(['metric', 'threshold', 'value', 'result'], 'th');
  return scrolling('thresholds', `<thead>${head}</thead><tbody>${rows.join('\n')}</tbody>`);
}

export function htmlOf({ report, headlines: [verdict, ...more], table, named, notes }) {
  const { thresholds } = report;
  const links = table && report.products_url
    ? `: <a href="${escaped(report.grafana_url)}">Grafana</a>, <a href="${escaped(report.products_url)}">details</a>`
    : '';
  const body = table ? [
    tableOf(table),
    named.length > 0 ? tableOf({ rows: named }) : '',
    ...notes.map((note) => `<p>${marked(note)}</p>`),
    thresholds ? thresholdsOf(thresholds) : '',
  ] : [];
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8"/>
<meta name="viewport" content="width=device-width"/>
<title>${escaped(report.experiment)}</title>
<style>${STYLE}
</style>
</head>
<body>
<h1${verdict.startsWith('PASS') ? '' : ' class="failed"'}>${marked(verdict)}</h1>
${[...more, ...titleOf(report)].map((line) => `<p>${marked(line)}</p>`).join('\n')}
<p>Run ${escaped(report.run_id)}, ${escaped(report.duration_ms / 1000)} s${links}</p>
${body.join('\n')}
</body>
</html>
`;
}
