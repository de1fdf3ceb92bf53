import { readStorage, writeStorage } from '#client/src/ui/storage.ts';
import { sendRequest, wrapRequests } from './transport.ts';

/** A proof that this browser keeps until it signs out. */
class StoredProof {
  readonly name: string;
  /** For browsers without storage. */
  #fallback: string | null = null;

  constructor(name: string) {
    this.name = name;
  }

  get value(): string | null {
    return readStorage(this.name) ?? this.#fallback;
  }

  set(value: string | null): void {
    writeStorage(this.name, value);
    this.#fallback = readStorage(this.name) === value ? null : value;
  }
}

const passwordToken = new StoredProof('sign-in');
/** What the address in the server's terminal gives. It is kept apart, because a password does not replace it. */
export const operatorSession = new StoredProof('operator');
const PROOFS = [passwordToken, operatorSession];

let prompt: (() => Promise<boolean>) | null = null;

export function signInToken(): string | null {
  return passwordToken.value;
}

export function setSignInToken(token: string | null): void {
  passwordToken.set(token);
}

/** Whether this browser has signed in with the password, or as the operator. */
export function isSignedIn(): boolean {
  return PROOFS.some(({ value }) => value !== null);
}

/** Forgets both proofs, and has the server revoke them, so that no copy works either. */
export function signOut(): void {
  for (const proof of PROOFS) {
    if (proof.value === null) continue;
    // Somebody who is leaving closes the tab next, and must not have to wait for a server that is down.
    fetchWith(proof.value, '/api/sign-in', { method: 'DELETE', keepalive: true }).catch(() => undefined);
    proof.set(null);
  }
}

/** Whether this event says that another tab has signed out. */
export function isSignOutEvent(event: Event): boolean {
  if (!(event instanceof StorageEvent) || event.newValue !== null) return false;
  return PROOFS.some(({ name }) => event.key?.endsWith(name) === true);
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
