// A report as JUnit XML, for CI servers: one test case per threshold.

import { escaped } from './html.js';
import { cellOf, latencyInWords, settingsInWords } from './text.js';

/** XML 1.0 has no way to write most control characters. */
function xml(value) {
  // eslint-disable-next-line no-control-regex
  return escaped(value).replace(/[\u0000-\u001f]/g, ' ');
}

function caseOf({ experiment }, name, element = '') {
  return `    <testcase classname="${xml(experiment)}" name="${xml(name)}">${element}</testcase>`;
}

function casesOf(report) {
  return report.thresholds.map(({ metric, threshold, ok, value }) => caseOf(
    report,
    `${metric} ${threshold}`,
    ok ? '' : `<failure message="was ${xml(value)}"/>`,
  ));
}

export function junitOf({ report, table }) {
  const { verdict, experiment } = report;
  const error = !(table && /^(PASS|FAIL)/.test(verdict)) && verdict;
  const cases = error ? [caseOf(report, 'run', `<error message="${xml(error)}"/>`)] : casesOf(report);
  const counts = [
    `tests="${cases.length}"`,
    `failures="${error ? 0 : report.crossed_thresholds.length}"`,
    `errors="${error ? 1 : 0}"`,
    `time="${cellOf(report.duration_ms / 1000)}"`,
  ].join(' ');
  const { run_id, grafana_url, base_url, settings, added_latency: added } = report;
  const latency = added.length > 0 ? { added_latency: latencyInWords(added) } : {};
  const arrivals = report.arrivals ? { arrivals: report.arrivals } : {};
  const properties = Object.entries({ run_id, grafana_url, base_url, ...arrivals, ...settingsInWords(settings), ...latency })
    .map(([name, value]) => `      <property name="${name}" value="${xml(value)}"/>`);
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites ${counts}>
  <testsuite name="${xml(experiment)}" ${counts}>
    <properties>
${properties.join('\n')}
    </properties>
${cases.join('\n')}
  </testsuite>
</testsuites>
`;
}
