import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { GenericSchema } from 'valibot';
import type { RoundBoardId } from '#shared/boards/boards.ts';
import { Premise } from '#shared/boards/canvas/prediction.ts';
import { CanvasRound } from '#shared/boards/canvas/round.ts';
import { ReadsRequest } from '#shared/boards/reads/model.ts';
import { ShopMove } from '#shared/boards/shop/model.ts';
import { ShopRequest } from '#shared/boards/shop/request.ts';
import { ClassCommand, Entry } from '#shared/engine/command.ts';
import { Header } from '#shared/engine/header.ts';
import { RequestId } from '#shared/engine/request-id.ts';
import { ClusterCommand, Flap, Side } from '#shared/sim/command.ts';
import { EmitCommand } from '#shared/sim/emit.ts';
import { Name, Request, Value } from '#shared/sim/operation.ts';
import { RecordingId, Writes } from '#shared/wire/act-result.ts';
import { Count, Token, WIRE_VERSION, type ClientEvent, type ServerEvent } from '#shared/wire/event.ts';
import { CLIENT_EVENTS, Hello, SERVER_EVENTS } from '#shared/wire/events.ts';
import { InstructorCommand, PeopleAction, PersonId } from '#shared/wire/watch.ts';
import { PRESS_EVENTS, Seen } from '#shared/wire/presses.ts';
import { REFUSAL_REASONS } from '#shared/wire/refusal-reasons.ts';
import { CONNECTION_REFUSALS, Refusal } from '#shared/wire/refusals.ts';
import { cueText } from './cue-text.ts';
import { SchemaText } from './schema-text.ts';
import { readViewTypes } from './view-types.ts';

/** Schemas that are explained once and named elsewhere. `Name` and `Value` are too small for the list's order. */
const NAMED = {
  Refusal,
  Entry,
  Header,
  ClusterCommand,
  ClassCommand,
  EmitCommand,
  InstructorCommand,
  PeopleAction,
  Request,
  Side,
  Flap,
  CanvasRound,
  Premise,
  Writes,
  RequestId,
  RecordingId,
  PersonId,
  Token,
  Value,
  Name,
  Count,
};

/** The schemas that each board checks itself. */
const SCHEMAS_BY_BOARD: Readonly<Record<RoundBoardId, { request?: GenericSchema; move?: GenericSchema }>> = {
  plain: {},
  reads: { request: ReadsRequest },
  shop: { request: ShopRequest, move: ShopMove },
};

function boardSchemas(field: 'request' | 'move', title: string): Record<string, GenericSchema> {
  return Object.fromEntries(
    Object.entries(SCHEMAS_BY_BOARD).flatMap(([board, { [field]: schema }]) =>
      schema === undefined ? [] : [[`${title} on the board \`${board}\``, schema]],
    ),
  );
}

/** By the event that carries them. */
const BOARD_SCHEMAS: Readonly<Record<string, Readonly<Record<string, GenericSchema>>>> = {
  'round-request': boardSchemas('request', '`request`'),
  cue: boardSchemas('move', 'The object that is the `move` of a `round` cue'),
};

const RETURNING_STUDENTS = [
  'A `join` without a token may be an earlier student on a new device. If it is, it takes the place of that student, but only once they are offline. The field `returning` decides:',
  '',
  '| `returning` | Result |',
  '|---|---|',
  '| `true` | The student with this ID or name. If several share a name, send the numbered one, such as `Ana 2`. |',
  '| `false` | A new student, with a numbered name if theirs is taken. |',
  '| `"ask"` | The same ID and name count as `true`. Any other match with an offline student is refused with the reason `namesake`, whose `names` has one on each line: ask, and join again with the answer. |',
  '| missing | The same ID and name mean the same student. The same ID alone takes over the seat. A name alone does so only if it is exactly the same, and the earlier student has not answered a question, prediction, design, plan or merge that is still open. Where the join would otherwise be refused as `full`, any offline student with that name gives up their seat, also under another spelling or a number. |',
  '',
  'After `true`, or with the same ID and name, they are one student. Their earlier answer counts in an open vote until they vote again, but the new token cannot read it. If the earlier token connects again, it takes the seat back: at once after `true`, when the other connection is `superseded`, and otherwise only if the other is offline.',
  '',
  'In every other case, if the earlier token connects again, they are two students, each with a seat and their own marks.',
].join('\n');

const REPLACED_PREDICTIONS = [
  'With `afterLiveRound`, the lessons `34-quorums-by-hand` and `35-merging-by-hand` set a goal in place of their prediction. Pages offer only the goal, but a program can `answer` the prediction under the goal’s `number`. Until it is graded, a student’s `question` event has the `kind` and `text` of the goal, and the `is`, `vote`, `choices` and `mine` of the prediction. The vote closes with the goal, or earlier on a cue or a fault.',
  '',
  'Each student gets one mark for the slide. If their cluster has reached the goal, it is the goal’s. Otherwise it is that of their answer, if they gave one, and their results show the prediction. The class’s results list the prediction only if it was answered and no cluster reached the goal.',
].join('\n');

const LIVE_CLASS = `Open it with \`POST /api/classrooms\` and \`{"system": "etcd", "workload": "canvas", "overflow": "share"}\`. Each \`ref\` is a random ID, repeated only in a retry.

| Step | The instructor sends | A student sends |
|---|---|---|
| Join | | \`join\`, then \`confirm\`; reconnect with the token |
| Start a round | the cue \`ready-setup\`; in the phase \`warm-up\`, then the \`canvas\` move \`predict\` | \`answer\` to the \`question\` |
| Cut | \`everywhere\` with \`{"kind": "shape", "shape": "minority"}\` | \`paint\`, with \`picture.number\` from \`painting\` |
| Heal | \`everywhere\` with \`{"kind": "heal", "between": null}\` | |
| Reveal | the move \`reveal\`, until it is accepted | nothing: \`painting.results\` has each stroke's fate |
| End the third round | the moves \`merge\`, \`auto-merge\` and \`compare\` | \`merge-cell\` for \`painting.cellMerge.pair\` |

\`canvas\` and \`painting\` report each phase. The cells themselves are in no event: to draw them, run the engine on \`seat\` and \`frame\`, or on \`recording\` and \`entries\`.`;

const RESUME_ERRORS =
  'A class that cannot be resumed is also refused as `ended`. The `obstacle` in the response to `GET ' +
  '/api/classrooms/CODE` says why: `damaged` (with the `line` of its recording), recorded by another ' +
  "`version`, `swapped` with another class's file, `unwritable`, an unreadable `people` file, or " +
  '`unplayable`. `recording` identifies its replay.';

const REASONS =
  'If the connection’s query has `refusals=reasons`, a refusal may also have a `reason`, with the `values` named ' +
  'in brackets. Later versions add reasons, so fall back to `message` for an unknown one: ' +
  Object.entries<readonly string[]>(REFUSAL_REASONS)
    .map(([reason, values]) => `\`${reason}\`${values.length === 0 ? '' : ` (${values.join(', ')})`}`)
    .join(', ') +
  '.';

const LATE_PRESSES =
  `The payloads of ${list(PRESS_EVENTS)} may also have \`seen\`. The request is then refused as \`stale-press\` ` +
  'if another act has begun, or if another console has changed the same thing since press number `noticed`. ' +
  'Slides, rounds, questions, merges, slow motions and faults count as one thing, and each setting or seat as its own. ' +
  'Students and bots never make a press stale. A retry gets the reply of the first attempt.\n\n' +
  'Choose one random `console` ID, number your presses in `press`, and copy the latest `revision` event. ' +
  'A program sets `noticed` to `revision.presses`; the console lets it lag by about a second.';

/** docs/reference/wire.md: the socket contract as a document, out of the table that the server runs on. */
export function wireText(): string {
  const views = readViewTypes(Object.keys(NAMED), Object.keys({ ...CLIENT_EVENTS, ...SERVER_EVENTS }));
  const text = new SchemaText(NAMED);
  const textOf = (event: string): SchemaText => new SchemaText(NAMED, views.byEvent.get(event));
  return [
    '# The socket contract',
    `Version ${WIRE_VERSION}, which [stays stable](stability.md) from release to release. Generated by \`npm run docs\` from \`shared/wire/\`; do not edit.`,
    'Transport: Socket.IO, default namespace, path `/socket.io/`. The room code is the query parameter ' +
      '`room`. Every payload is one JSON object; unknown fields are refused.',
    '## Connecting',
    'Sent as Socket.IO’s `auth`:',
    code(text.explain(Hello).trimStart()),
    `A refused connection gets \`connect_error\` with one of these messages: ${list(CONNECTION_REFUSALS)}. ${RESUME_ERRORS}`,
    '## Playing the live class',
    LIVE_CLASS,
    '## Returning students and namesakes',
    RETURNING_STUDENTS,
    '## Goals that replace a prediction',
    REPLACED_PREDICTIONS,
    '## From a browser to the server',
    'Each event may request an acknowledgement, which carries a `Refusal` or the reply: `{ ok: true }`, unless another is shown. A refusal ' +
      'always means that nothing was changed. Each heading has the event’s rate limit. It applies per ' +
      'student once they have a seat, and otherwise per socket.',
    REASONS,
    ...Object.entries(CLIENT_EVENTS).map(([name, event]) => clientEvent(name, event, textOf(name))),
    '## Late presses',
    LATE_PRESSES,
    code(`seen?: ${text.explain(Seen).trimStart()}`),
    '## From the server to a browser',
    ...Object.entries(SERVER_EVENTS).map(([name, event]) => serverEvent(name, event, textOf(name))),
    '`state` is the kernel’s plain data (`SimulationState` in `shared/engine/simulation.ts`), which the client ' +
      'passes to its own copy of the kernel. `mirror` must be unpacked first (`shared/sim/seat.ts`). ' +
      '`inputs` is a list in the encoding below.',
    '## Flat inputs',
    flatTable(),
    '## Refusals',
    'The codes of a `Refusal` are explained in `shared/wire/refusals.ts`.',
    '## Types',
    'In TypeScript notation; `integer` is a whole number within ±(2^53 − 1).',
    code(
      Object.entries(NAMED)
        .map(([name, schema]) => `${name} = ${text.explain(schema).trimStart()}`)
        .concat(views.declarations)
        .join('\n\n'),
    ),
    `The other types are declared below \`shared/\`: ${views.elsewhere.join(', ')}.`,
    '',
  ]
    .join('\n\n')
    .replace(/\n+$/, '\n');
}

function clientEvent(name: string, event: ClientEvent, text: SchemaText): string {
  const { perSecond, burst } = event.limit;
  const head = `### \`${name}\` (${event.roles.join(', ')}; ${perSecond} per second, burst ${burst})`;
  const reply = text.write(event.reply).replace(/\s+\| Refusal$/, '');
  const replyLine = reply === '{ ok: true }' ? '' : `\nreply ${reply}`;
  return [
    head,
    event.text,
    ...(name === 'cue' ? [cueText()] : []),
    code(`${name} ${text.write(event.schema)}${replyLine}`),
    ...Object.entries(BOARD_SCHEMAS[name] ?? {}).flatMap(([title, schema]) => [
      `${title}:`,
      code(text.write(schema).replace(/^\n/, '')),
    ]),
  ].join('\n\n');
}

function serverEvent(name: string, event: ServerEvent, text: SchemaText): string {
  const head = `### \`${name}\` (${event.roles.join(', ')})`;
  return [head, event.text, code(`${name} ${text.write(event.schema)}`)].join('\n\n');
}

/** The table of codes is written where the code is: the comment of `FlatInputs`. */
function flatTable(): string {
  const file = path.join(import.meta.dirname, '../../shared/wire/frame.ts');
  const comment = /\/\*\*([\s\S]*?)\*\/\s*export type FlatInputs/.exec(readFileSync(file, 'utf8'))?.[1];
  if (comment === undefined) throw new Error('shared/wire/frame.ts: FlatInputs has no comment');
  return comment.replace(/^ *\* ?/gm, '').trim();
}

function code(text: string): string {
  return `\`\`\`ts\n${text}\n\`\`\``;
}

function list(words: readonly string[]): string {
  return words.map((word) => `\`${word}\``).join(', ');
}
