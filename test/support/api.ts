import type { Operator } from '#server/access/operator.ts';

/** One request to the HTTP API. `body` of the result is parsed if it is JSON. */
export async function request(url: string, route: string, bearer: string | null = null, json?: unknown) {
  const [method, path] = route.split(' ');
  const response = await fetch(url + path, {
    method,
    headers: {
      ...(bearer === null ? {} : { authorization: `Bearer ${bearer}` }),
      ...(json === undefined ? {} : { 'content-type': 'application/json' }),
    },
    body: json === undefined ? undefined : JSON.stringify(json),
  });
  const isJson = response.headers.get('content-type')?.startsWith('application/json');
  const body = isJson ? await response.json() : new Uint8Array(await response.arrayBuffer());
  return { status: response.status, headers: response.headers, body };
}

export const PASSWORD = 'correct horse, 9 staples!';

/** Opens a small class on a server that may have PASSWORD. */
export async function openSignedIn(url: string, form: object = { system: 'single-copy', nodes: 3 }) {
  const { status, body } = await request(url, 'POST /api/classrooms', PASSWORD, form);
  if (status !== 201) throw new Error(`${status} ${JSON.stringify(body)}`);
  return body;
}

/** The bearer token of a browser that has opened the address in this server's terminal. It replaces any earlier one. */
export function operatorSessionOf({ operator }: { readonly operator: Operator }): string {
  return operator.redeem(operator.issueToken());
}
