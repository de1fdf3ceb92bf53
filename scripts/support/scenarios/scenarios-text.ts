import { markdownTable } from '../markdown.ts';
import { SCENARIOS } from './scenarios.ts';

/** docs/reference/scenarios.md: the scenarios, and how to read the tables that they fill. */
export function scenariosText(): string {
  return `${[
    '# Twelve ways to break a network',
    'Every system is played in the same twelve scenarios, and its page has a table of what its clients were told. `npm run docs` plays them all again and writes this page; do not edit it.',
    markdownTable(
      ['', 'nodes', 'what happens'],
      SCENARIOS.map(({ id, nodes, text }) => [id, String(nodes), text]),
    ),
    HOW_TO_READ,
  ].join('\n\n')}\n`;
}

const HOW_TO_READ = `**The decider** is the leader. In Redis Cluster and HBase it is the server of the keys, in rings the first node of their preference list, and the places after it are those of the other owners. Redis Cluster has three masters and three replicas instead of five nodes, spread so that no master shares a side with its own replica. With four nodes it has four masters, with three nodes three, and no replicas.

## How a scenario is played

1. A cluster with default settings settles. Links take 10 to 15 ms, and all times are virtual.
2. The fault comes.
3. The clients ask 1 s after it, and again 90 s after it. They ask one after the other, 600 ms apart. Each one reads a key that all clients write, and 450 ms later writes that key and one that only it writes.
4. The fault ends when everything is answered, at the latest after 400 s.
5. A minute later every client reads every key.

## How to read a table

A cell has three parts:

- the class of the answer: *ok*, certainly done; *fail*, certainly not done; *info*, nobody can tell
- the number of the error in the list below the table, where \`KEY\` stands for the key and \`TIME\` for the time of a write
- how long it took

**old** marks a read that began after another client's later write had been acknowledged.

A slash stands between two writes that ended differently: first the key that only this client writes, then the shared one. The last words say what became of the writes, as read after the fault had ended:

| word | meaning |
| --- | --- |
| *kept* | The write is there. |
| *overwritten* | A write that came later, or at the same time, took its place. |
| **in conflict** | Several values stand side by side, or a losing revision is kept. |
| **dropped** | The write was acknowledged, and another one is there instead that had been acknowledged before it. In a system that puts writes in no order it may also be one of a client that had just read an old value and could not know of it. |
| **lost** | The write was acknowledged, and neither it nor another acknowledged write is there. |
| *happened*, *unseen* | A write of class info took place, or was never read. |
| – | The write failed, and was never read. |`;
