import { failInvariant } from '#shared/base/assert.ts';
import type { ApiRoute } from '#server/http/context.ts';
import { RECENT_MAX } from '#server/http/paging.ts';
import type { Access } from '#server/http/route.ts';
import { ROUTE_SECTIONS } from '#server/http/routes/index.ts';

const CALLERS: Readonly<Partial<Record<Access, string>>> = {
  anyone: 'Anyone',
  'signed-in': 'Anyone, or only a signed-in instructor if the server has a password',
  operator: 'A signed-in instructor, or [the operator](../operating/access.md#the-operator)',
  password: 'A signed-in instructor',
  member: 'Anyone, or only [members](#authorisation) if the server has a password',
  instructor: "The class's instructor",
};

const INTRODUCTION = `# HTTP API

<!-- Generated from server/http/routes by \`npm run docs\`. -->

The HTTP API opens classrooms and returns results and recordings. A live class runs over [the socket protocol](wire.md). The routes on this page are [promised to programs](stability.md). The server has others for its own pages, which can change in any release.

Requests and replies are JSON unless noted. Send bodies as \`application/json\` in UTF-8, up to 64 KiB, or 256 KiB on the routes that take a plan or a lesson file. \`:code\` is a room code such as \`K7M-2QD\`; case and the hyphen do not matter.

## Authorisation

There are no accounts. A caller proves who they are with \`Authorization: Bearer PROOF\`. [Access](../operating/access.md) has a table of who can do what. A class's *members* are its instructor, its students and any signed-in instructor.

| Caller | Proof |
|---|---|
| Anyone | None, apart from the room code if the path has one. |
| Student | The token from the socket's \`join\` reply. |
| The class's instructor | The secret that is returned when the classroom is opened. It is the part after \`#\` in the private console link. |
| Signed-in instructor | A token from [\`POST /api/sign-in\`](#post-apisign-in), or \`INSTRUCTOR_PASSWORD\` itself if it is ASCII. |

## Paging

A list that has more items returns a cursor in \`next\`, and otherwise \`null\`. Pass the cursor as \`?after=\` for the next page. \`?limit=\` makes pages smaller. Anything else in \`after\` gets a 400.

The pages contain everything that existed at the first page exactly once, unless it is deleted meanwhile. For that, the first page fixes the order. Only the ${RECENT_MAX} most recently used are sorted by their last use; the others follow by the day on which their class was opened, newest first.

## Deleting

A deletion's 204 has the header \`Quorum-Call-Remains: append-only-file\` if Redis [refuses to clear the data from its disk](../operating/redis.md#erased-data).

## Errors

An error has the form \`{"error": {"code": "no-room", "message": "…"}}\`. Match on \`code\`; the message is for people. These errors are not repeated for each route:

| Status | Code | Cause |
|---|---|---|
| 400, 413, 415 | \`malformed\` | The JSON or URL is invalid, the body is too large, or its encoding is unsupported. |
| 401 | \`sign-in\` | The server has a password, and the request has no proof that this route accepts. |
| 403 | \`not-allowed\` | The route needs the class's secret or [the operator](../operating/access.md#the-operator), or is closed at a [shared address](../operating/access.md#sharing-over-the-internet), or the \`Host\` header is not a name of this server ([set \`PUBLIC_URL\`](../operating/access.md#reverse-proxy)). |
| 404 | \`not-found\` | There is no such route under \`/api\`. |
| 429 | \`too-fast\` | This IP address sent too many wrong codes, secrets or passwords. See [rate limits](../operating/access.md#rate-limits). |
| 500 | \`internal\` | A server bug. The log has the details. |
| 503 | \`cannot-record\` | The disk or Redis failed. |
| 503 | \`crowded\` | The server has no room for another class. Retry later. |
| 503 | \`draining\` | The server is stopping, or the class is moving to another server. Retry. |`;

const EXAMPLE = `## An example

This script calls every route: it opens a class, starts a lesson, exports the class, and deletes it again. On a server that has a teacher password, run it as \`SERVER=http://localhost:3000 PASSWORD=… node tour.mjs\`.

\`\`\`js
// tour.mjs
import { randomUUID } from 'node:crypto';

async function call(method, path, proof, body) {
  const response = await fetch(process.env.SERVER + path, {
    method,
    headers: { 'content-type': 'application/json', ...(proof && { authorization: \`Bearer \${proof}\` }) },
    body: body && JSON.stringify(body),
  });
  if (!response.ok) throw new Error(\`\${method} \${path}: \${await response.text()}\`);
  console.log(method, path);
  const isJson = response.headers.get('content-type')?.startsWith('application/json');
  return isJson ? response.json() : response.arrayBuffer();
}

// Check the server, and sign in.
for (const path of ['/healthz', '/readyz', '/api/sign-in']) await call('GET', path);
const { token } = await call('POST', '/api/sign-in', null, { password: process.env.PASSWORD });
await call('GET', '/metrics', token);

// Open a class for free play, name it, start a lesson from its file, and store a plan.
const { systems } = await call('GET', '/api/systems');
const { code, id, secret } = await call('POST', '/api/classrooms', token, { system: systems[0].id });
await call('PATCH', \`/api/classes/\${id}\`, secret, { name: 'Databases, Tuesday' });
const { lessons } = await call('GET', '/api/lessons');
const lesson = await call('GET', \`/api/lessons/\${lessons[0].id}\`);
await call('POST', \`/api/classrooms/\${code}/lesson\`, secret, { lesson, ref: randomUUID() });
await call('POST', \`/api/classrooms/\${code}/teaching-plan\`, secret, {
  teachingPlan: { version: 1, id: 'short', title: 'The shop', items: [{ id: 'a', kind: 'round', part: 'live-shop' }] },
});
await call('GET', \`/api/classrooms/\${code}\`);

// Let the first answer count, and export the marks, the recordings, or all of it.
await call('PATCH', \`/api/classrooms/\${code}/marks\`, secret, { counts: 'first' });
for (const part of ['marks', 'gradebook', 'questions', 'students']) await call('GET', \`/api/classrooms/\${code}/\${part}\`, secret);
const { recordings } = await call('GET', \`/api/classes/\${id}/recordings\`, secret);
await call('GET', \`/api/recordings/\${recordings[0].id}\`, secret);
await call('GET', \`/api/classes/\${id}/export\`, secret);

// As the operator, list everything, and recover the class's private link.
for (const path of ['/api/classes', '/api/recordings', \`/api/classes/\${id}\`]) await call('GET', path, token);
const recovered = await call('POST', \`/api/classes/\${id}/link\`, token);

// Erase a student, delete a recording, delete the class, and sign out.
await call('DELETE', \`/api/classrooms/\${code}/students?person=p1\`, recovered.secret);
await call('DELETE', \`/api/recordings/\${recordings[0].id}\`, recovered.secret);
await call('DELETE', \`/api/classes/\${id}\`, recovered.secret);
await call('DELETE', '/api/sign-in', token);
\`\`\``;

/** docs/reference/http.md */
export function httpText(): string {
  const sections = ROUTE_SECTIONS.flatMap(({ title, intro, routes }) => [
    `## ${title}`,
    ...(intro === undefined ? [] : [intro]),
    ...routes.flatMap(paragraphsOf),
  ]);
  return `${[INTRODUCTION, EXAMPLE, ...sections].join('\n\n')}\n`;
}

function paragraphsOf({ method, path, access, doc }: ApiRoute): string[] {
  if (doc === undefined) return [];
  return [
    `### \`${method} ${path}\``,
    `Caller: ${CALLERS[access] ?? failInvariant(`the manual has no words for the access ${access}`)}.`,
    doc.request,
    doc.response,
    ...(doc.errors === undefined ? [] : [`Errors: ${doc.errors}.`]),
  ];
}
