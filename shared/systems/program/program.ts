// Runs students' programs as nodes, using Maelstrom's protocol. replica.ts pipes messages to and from the
// program, driver.ts is the client, and messages.ts parses and routes the program's output.

import type { RunnableSystem } from '../system.ts';
import { client, CLIENT_TIMEOUT_MS, SERVICES, TIMEOUT_ERROR } from './driver.ts';
import { relay } from './replica.ts';

/** Nodes that run a student's program. Challenges record such runs; a class cannot choose this system. */
export const program: RunnableSystem = {
  id: 'program',
  family: 'textbook',
  title: 'Your program',
  summary: 'Every node runs a program that was written for a challenge.',
  label: 'unknown',
  pacelc: 'It depends on the program.',
  isExternal: true,
  protocol: relay,
  driver: client,
  hasLeader: false,
  knobs: [
    {
      name: 'service',
      text: 'The requests that clients send.',
      source: "Maelstrom's workloads",
      kind: 'choice',
      default: 'lin-kv',
      choices: SERVICES,
    },
  ],
  kinds: ['read', 'write', 'delete', 'add', 'increment'],
  options: [],
  errors: [
    {
      error: TIMEOUT_ERROR,
      when: `The program did not reply within ${CLIENT_TIMEOUT_MS} ms.`,
      class: 'info',
    },
  ],
  refuseKnobs: () => null,
  judge: (members) =>
    members.length === 0
      ? { state: 'down', leader: null, text: 'No node is running here.' }
      : { state: 'serving', leader: null, text: 'The program decides which requests to answer.' },
};
