import { readStorage, writeStorage } from '../ui/storage.ts';
import { sendRequest, wrapRequests } from './transport.ts';

const NAME = 'sign-in';

/** For browsers that store nothing. */
let unstored: string | null = null;
let prompt: (() => Promise<boolean>) | null = null;

export function signInToken(): string | null {
  return readStorage(NAME) ?? unstored;
}

/** Null signs out. */
export function setSignInToken(token: string | null): void {
  writeStorage(NAME, token);
  unstored = readStorage(NAME) === token ? null : token;
}

/** Registers the page's sign-in form. `ask` resolves to false if the person closes it. */
export function setSignInPrompt(ask: () => Promise<boolean>): void {
  prompt = ask;
  wrapRequests(fetchSignedIn);
}

/** Discards the token that the server refused, and asks for the password. */
export async function askToSignIn(): Promise<boolean> {
  setSignInToken(null);
  return (await prompt?.()) ?? false;
}

/** A proxy in front of the server may send 401 too, with a challenge of its own. */
export function needsSignIn(response: Response): boolean {
  return response.status === 401 && response.headers.get('www-authenticate') === 'Bearer';
}

/** Sends a request with a bearer token, unless it has an Authorization header already. */
export function fetchWith(token: string | null, path: string, request?: RequestInit): Promise<Response> {
  const headers = new Headers(request?.headers);
  if (token === null || headers.has('authorization')) return sendRequest(path, request);
  headers.set('authorization', `Bearer ${token}`);
  return sendRequest(path, { ...request, headers: Object.fromEntries(headers) });
}

/** Sends a request as a signed-in instructor. If the server asks for that, shows the sign-in form and tries again. */
async function fetchSignedIn(path: string, request?: RequestInit): Promise<Response> {
  const response = await fetchWith(signInToken(), path, request);
  return needsSignIn(response) && (await askToSignIn()) ? fetchWith(signInToken(), path, request) : response;
}
