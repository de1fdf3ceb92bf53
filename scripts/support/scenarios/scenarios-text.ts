import { markdownTable } from '../markdown.ts';
import { FAST_MS, LATENCY_TOLERANCE_PERCENT } from './scenario-table.ts';
import { SCENARIOS } from './scenarios.ts';

/** docs/reference/scenarios.md: the scenarios, and how to read the tables that they fill. */
export function scenariosText(): string {
  return `${[
    '# Fault scenarios',
    'Every system is run through the same twelve scenarios, and its page has a table of what its clients saw. `npm run docs` reruns them and generates this page; do not edit it.',
    markdownTable(
      ['', 'nodes', 'fault'],
      SCENARIOS.map(({ id, nodes, text }) => [id, String(nodes), text]),
    ),
    HOW_TO_READ,
  ].join('\n\n')}\n`;
}

const HOW_TO_READ = `**The decider** is the leader. In Redis Cluster and HBase it is the server that owns the keys. In ring systems it is the first node in the keys' preference list, and the other owners come next. Redis Cluster uses three masters and three replicas instead of five nodes, placed so that no master is on the same side as its own replica. With three or four nodes, all are masters.

## How a scenario runs

1. A cluster with default settings stabilises. Link latency is 10 to 15 ms, and all times are virtual.
2. The fault is injected.
3. Clients send requests 1 s and 90 s after the fault, in turn and 600 ms apart. Each reads a shared key, and 450 ms later writes both that key and a private key.
4. The fault ends when every request has been answered, or after 400 s.
5. A minute later, every client reads every key. If they disagree about a key, they read it again nine minutes later.

## How to read a table

A row is one result, with the clients that had it and their scenarios. Clients are named after the node or side that they are on. The row shows the requests sent 1 s after the fault. If anything was different at 90 s, a last column says what. Latencies within ${LATENCY_TOLERANCE_PERCENT} % of each other count as the same.

A request's cell has up to three parts:

- the outcome: *ok* (definitely took effect), *fail* (definitely did not) or *info* (unknown)
- the number of the error in the list at the end of the page, where \`KEY\` stands for the key and \`TIME\` for a write's timestamp
- the latency, if it was at least ${FAST_MS} ms

**stale** marks a read that began after another client's newer write had been acknowledged.

A slash separates two writes with different outcomes: first the private key, then the shared one. The *fate* column says what happened to the writes, as read after the fault ended:

| fate | meaning |
| --- | --- |
| *kept* | Every client that got an answer read the write. On its own, *kept* also covers the normal case in which the shared key was *overwritten*. |
| *overwritten* | A later or concurrent write replaced it. |
| **in conflict** | Several values are kept as siblings, or a losing revision is kept. |
| **diverged** | The write was acknowledged, and ten minutes after the fault ended, some clients read it and others did not. |
| **dropped** | The write was acknowledged, but a write acknowledged before it won. In a system that does not order writes, the winner may also come from a client that had just read a stale value and could not know of this write. |
| **lost** | The write was acknowledged, but neither it nor any other acknowledged write is there. |
| *happened*, *unseen* | A write with outcome info took effect, or was never read. |
| – | The write failed and was never read. |

[A class](../teaching/symbols.md#what-became-of-a-write) sees fewer fates: *overwritten* is “replaced” there, **in conflict** is “conflicting”, **dropped** counts as “lost”, and *unseen* is “not applied” or “unknown”.`;
