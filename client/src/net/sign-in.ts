import { readStorage, writeStorage } from '#client/src/ui/storage.ts';
import { sendRequest, wrapRequests } from './transport.ts';

const STORAGE_KEY = 'sign-in';

/** A fallback for browsers without storage. */
let fallbackToken: string | null = null;
let prompt: (() => Promise<boolean>) | null = null;

export function signInToken(): string | null {
  return readStorage(STORAGE_KEY) ?? fallbackToken;
}

/** Null signs out. */
export function setSignInToken(token: string | null): void {
  writeStorage(STORAGE_KEY, token);
  fallbackToken = readStorage(STORAGE_KEY) === token ? null : token;
}

/** Whether this event says that another tab has signed out. */
export function isSignOutEvent(event: Event): boolean {
  return (
    event instanceof StorageEvent && event.newValue === null && event.key?.endsWith(STORAGE_KEY) === true
  );
}

/** Registers the page's sign-in form. `showForm` resolves to false if the user closes it. */
export function setSignInPrompt(showForm: () => Promise<boolean>): void {
  prompt = showForm;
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

/** Sends a request with the sign-in token. If the server requires a sign-in, shows the form and retries. */
async function fetchSignedIn(path: string, request?: RequestInit): Promise<Response> {
  const response = await fetchWith(signInToken(), path, request);
  return needsSignIn(response) && (await askToSignIn()) ? fetchWith(signInToken(), path, request) : response;
}
