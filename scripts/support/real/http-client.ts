import http from 'node:http';
import { answerRequests } from './client-program.ts';

export type Question = { readonly method: string; readonly url: string; readonly body?: string };

/** The answer to a question over HTTP; `error`: none came, for the reason that Node's client gives. */
export type Answered =
  | { readonly status: number; readonly body: string }
  | { readonly status: null; readonly error: string };

/** An HTTP client that runs at a node, as a program of its own. */
await answerRequests(sendRequest);

function sendRequest({ method, url, body }: Question): Promise<Answered> {
  return new Promise((resolve) => {
    const fail = ({ message }: Error) => resolve({ status: null, error: message });
    // A connection for each question: one that was kept open may have died with a cut or a crash that is over.
    const request = http.request(url, {
      method,
      agent: false,
      headers: { accept: 'application/json', 'content-type': 'application/json' },
    });
    request.on('response', (response) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('data', (part: string) => (text += part));
      response.on('end', () => resolve({ status: response.statusCode ?? 0, body: text.trim() }));
      response.on('error', fail);
    });
    request.on('error', fail);
    request.end(body);
  });
}
