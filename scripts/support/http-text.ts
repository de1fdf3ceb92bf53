import type { ApiRoute } from '#server/http/context.ts';
import type { Access } from '#server/http/route.ts';
import { ROUTE_SECTIONS } from '#server/http/routes/index.ts';

const CALLERS: Readonly<Record<Access, string>> = {
  anyone: 'Anyone',
  'signed-in': 'Anyone, or only a signed-in instructor if the server has a password',
  operator:
    "[The server's own computer](../operating/access.md#the-servers-own-computer), or only a signed-in instructor if the server has a password",
  password: 'A signed-in instructor',
  member: 'Anyone, or only [members](#authorisation) if the server has a password',
  student: "The class's students",
  'story-link': "Whoever has the link to a student's story",
  instructor: "The class's instructor",
  'local-instructor': "The class's instructor, connected directly from the server's own computer",
};

const INTRODUCTION = `# HTTP API

<!-- Generated from server/http/routes by \`npm run docs\`. -->

The HTTP API opens classrooms and returns results and recordings. A live class runs over [the socket protocol](wire.md). Both [stay stable](stability.md) from release to release.

Requests and replies are JSON unless noted. Send bodies as \`application/json\` in UTF-8, up to 64 KiB, or 256 KiB on the two routes that take a lesson file. \`:code\` is a room code such as \`K7M-2QD\`; case and the hyphen do not matter.

## Authorisation

There are no accounts. A caller proves who they are with \`Authorization: Bearer PROOF\`. [Access](../operating/access.md) has a table of who can do what. A class's *members* are its instructor, its students and any signed-in instructor.

| Caller | Proof |
|---|---|
| Anyone | None, apart from the room code if the path has one. |
| Student | The token from the socket's \`join\` reply. |
| Reader of one student's story | The key from [\`POST /api/classrooms/:code/story-link\`](#post-apiclassroomscodestory-link). No other route or socket accepts it. |
| The class's instructor | The secret that is returned when the classroom is opened. It is the part after \`#\` in the private console link. |
| Signed-in instructor | A token from [\`POST /api/sign-in\`](#post-apisign-in), or \`INSTRUCTOR_PASSWORD\` itself if it is ASCII. |

## Paging

A list that has more items returns a cursor in \`next\`, and otherwise \`null\`. Pass the cursor as \`?after=\` for the next page. \`?limit=\` makes pages smaller.

## Errors

An error has the form \`{"error": {"code": "no-room", "message": "…"}}\`. Match on \`code\`; the message is for people. These errors are not repeated for each route:

| Status | Code | Cause |
|---|---|---|
| 400, 413, 415 | \`malformed\` | The JSON or URL is invalid, the body is too large, or its encoding is unsupported. |
| 401 | \`sign-in\` | The server has a password, and the request has no proof that this route accepts. |
| 403 | \`not-allowed\` | The route needs the class's secret or the server's own computer, or is closed at a [shared address](../operating/sharing.md#who-can-do-what), or the \`Host\` header is not a name of this server ([set \`PUBLIC_URL\`](../operating/reverse-proxy.md)). |
| 404 | \`not-found\` | There is no such route under \`/api\`. |
| 429 | \`too-fast\` | This IP address sent too many wrong codes, secrets or passwords. See [rate limits](../operating/access.md#rate-limits). |
| 500 | \`internal\` | A server bug. The log has the details. |
| 503 | \`cannot-record\` | The disk or Redis failed. |
| 503 | \`draining\` | The server is stopping, or the class is moving to another server. Retry. |`;

/** docs/reference/http.md */
export function httpText(): string {
  const sections = ROUTE_SECTIONS.flatMap(({ title, intro, routes }) => [
    `## ${title}`,
    ...(intro === undefined ? [] : [intro]),
    ...routes.flatMap(paragraphsOf),
  ]);
  return `${[INTRODUCTION, ...sections].join('\n\n')}\n`;
}

function paragraphsOf({ method, path, access, doc }: ApiRoute): string[] {
  return [
    `### \`${method} ${path}\``,
    `Caller: ${CALLERS[access]}.`,
    doc.request,
    doc.response,
    ...(doc.errors === undefined ? [] : [`Errors: ${doc.errors}.`]),
  ];
}
