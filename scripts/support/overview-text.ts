import { SYSTEMS } from '#shared/systems/index.ts';
import { markdownTable } from './markdown.ts';
import { summaryCell, type PlayedSystem } from './scenarios/scenario-table.ts';
import { SCENARIOS } from './scenarios/scenarios.ts';

const HUBS = `## Hubs

In a [large class](../teaching/canvas-rules.md#large-classes), the setting \`hubs\` makes the first nodes [etcd's members](systems/etcd.md#members-and-caches) or [relays](systems/last-write-wins.md#relays), and attaches every other node to one of them.

A hub sends its nodes the changes in one batch every 200 ms, or a heartbeat every second. After a lost batch or a restart, a node resumes from its last position. If its hub crashes or is silent for 2 to 3 s, it tries the others in turn, and moves back once its first hub can serve it again.`;

/** docs/reference/systems.md: the list of systems, and their results in the twelve scenarios in one table. */
export function systemsText(played: readonly PlayedSystem[]): string {
  return [
    '# The systems',
    `Quorum Call simulates ${SYSTEMS.length} systems. Each has a page with its guarantees, settings, operations and literal errors, how it differs from the real system, and what its clients saw under faults. \`npm run docs\` generates this overview; do not edit it.`,
    markdownTable(
      ['system', 'ID', 'usually called'],
      SYSTEMS.map(({ id, title, label }) => [`[${title}](systems/${id}.md)`, `\`${id}\``, label]),
    ),
    'A [script](formats.md) names a system by its ID and lists its settings under `knobs`.',
    HUBS,
    '## At a glance',
    'Each cell counts the clients whose write was acknowledged 1 s after the fault, out of two (three in S5c, S6 and S6′). If the count was different at 90 s, it follows an arrow. A word in bold is the worst fate of an acknowledged write. S1 to S3 partition the cluster in two, S4 isolates the leader or owner, S5 is a one-way partition, S6 a bridge, S6′ a star, S7 a crash, S8 slow links and S9 clock skew. [Fault scenarios](scenarios.md) explains the scenarios and the words.',
    markdownTable(
      ['', ...SCENARIOS.map(({ id }) => id)],
      played.map(({ subject: { system, title }, scenarios }) => [
        `[${system.id}](systems/${system.id}.md): ${title}`,
        ...scenarios.map(summaryCell),
      ]),
    ),
    '',
  ]
    .join('\n\n')
    .replace(/\n+$/, '\n');
}
