import type { OperationOption, OptionDomain } from '#shared/systems/options.ts';
import type { Knob, System } from '#shared/systems/system.ts';
import { markdownTable } from './markdown.ts';
import { scenarioTables, type PlayedSystem } from './scenarios/scenario-table.ts';

/** The heading that ends the part of a page which people write; that part begins with the page's first heading. */
const SETTINGS = '## Settings';

/** The scenarios that a page shows in detail. test/scenario-results has all of them. */
const SHOWN_SCENARIOS = ['S1', 'S2'];

/**
 * docs/reference/systems/NAME.md: settings, operations and errors out of the system's code, and what it did in a partition.
 * `isMeasured`: its answers are compared with the real system's. `before`: the page as it stands. The part above the settings, which people wrote, is kept.
 */
export function systemText(
  system: System,
  played: readonly PlayedSystem[],
  isMeasured: boolean,
  before: string,
): string {
  const { id, title, summary, label, pacelc } = system;
  const comparison = isMeasured
    ? '[Compared with real servers](../measured.md)'
    : '[Never compared with a real server](../measured.md#never-compared)';
  const shown = played.map(({ subject, scenarios }) => ({
    subject,
    scenarios: scenarios.filter((scenario) => SHOWN_SCENARIOS.includes(scenario.id)),
  }));
  return [
    `# ${title}`,
    `${summary} CAP label: ${label}. PACELC: ${sentence(pacelc)}`,
    `[All systems](../systems.md) · ID: \`${id}\` · ${comparison}`,
    ...byHand(before),
    SETTINGS,
    '<!-- Generated from here on by `npm run docs`. -->',
    settingsText(system),
    '## Operations',
    ...operationsText(system),
    '## Errors',
    errorsText(system),
    '## Behaviour under faults',
    'The cluster was partitioned with the leader or owner on the larger side (S1), or on the smaller (S2). See the [notation](../scenarios.md#how-to-read-a-table), and [other faults](../systems.md#at-a-glance).',
    ...scenarioTables(shown),
    '',
  ]
    .join('\n\n')
    .replace(/\n+$/, '\n');
}

/** The part that people wrote: a new page has nothing yet. */
function byHand(before: string): string[] {
  const start = before.search(/^## /m);
  const end = before.search(/^## Settings$/m);
  const text = start < 0 ? '' : before.slice(start, Math.max(start, end)).trim();
  return text === '' ? [] : [text];
}

function settingsText({ knobs }: System): string {
  if (knobs.length === 0) return 'This system has no settings.';
  const nameOf = ({ name, forScripts }: Knob): string => `\`${name}\`${forScripts === true ? ' \\*' : ''}`;
  const table = markdownTable(
    ['setting', 'default', 'range', 'effect', 'source'],
    knobs.map((knob) => [nameOf(knob), ...domainOf(knob), knob.text, knob.source]),
  );
  const isMarked = knobs.some(({ forScripts }) => forScripts === true);
  return isMarked ? `${table}\n\n\\* Not available in forms.` : table;
}

function operationsText({ kinds, options }: System): string[] {
  const names = `${kinds.map((kind) => `\`${kind}\``).join(', ')}.`;
  if (options.length === 0) return [names];
  const rowOf = (option: OperationOption): string[] => [
    `\`${option.name}\``,
    option.kinds.join(', '),
    option.default === null ? '' : String(option.default),
    rangeOf(option),
    option.text,
  ];
  return [names, markdownTable(['option', 'operations', 'default', 'range', 'effect'], options.map(rowOf))];
}

/** One row for each error text, so that a reader who looks up an error finds all of its causes together. */
function errorsText({ errors }: System): string {
  const rows = [...new Set(errors.map(({ error }) => error))].map((text) => {
    const entries = errors.filter(({ error }) => error === text);
    const outcomes = [...new Set(entries.map((entry) => entry.class))];
    const causes = entries.map((entry) =>
      outcomes.length > 1 ? `(${entry.class}) ${entry.when}` : entry.when,
    );
    return [`\`${text}\``, outcomes.join(' or '), causes.join('<br>')];
  });
  return markdownTable(['error', 'outcome', 'cause'], rows);
}

/** Default and range of a setting. */
function domainOf(knob: Knob): [string, string] {
  switch (knob.kind) {
    case 'integer':
      return [String(knob.default), `${knob.min} to ${knob.max} ${knob.unit}`];
    case 'boolean':
      return [String(knob.default), 'true, false'];
    case 'choice':
      return [knob.default, knob.choices.join(', ')];
  }
}

function rangeOf(domain: OptionDomain): string {
  switch (domain.kind) {
    case 'choice': {
      const shown = domain.choices.map(String);
      return shown.length > 12 ? `${shown.slice(0, 3).join(', ')} … ${shown.at(-1) ?? ''}` : shown.join(', ');
    }
    case 'integer':
      return `${domain.min} to ${domain.max} ${domain.unit}`;
    case 'value':
      return 'any value';
    case 'record':
      return `{ ${domain.fields.map((field) => `${field.name}: ${rangeOf(field)}`).join(', ')} }`;
  }
}

/** With a full stop, which short texts of the forms do without. */
function sentence(text: string): string {
  return /[.?!]$/.test(text) ? text : `${text}.`;
}
