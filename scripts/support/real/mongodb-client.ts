import { createRequire } from 'node:module';
import {
  MongoClient,
  ReadPreference,
  type Collection,
  type ReadConcernLevel,
  type ReadPreferenceMode,
  type UpdateFilter,
} from 'mongodb';
import type { Options, Value } from '#shared/sim/operation.ts';
import { answerRequests } from './client-program.ts';

/** A request to the client at one node: an operation on data, or a command of an administrator. */
export type ClientRequest =
  | { readonly ask: MongoOperation }
  | { readonly command: Readonly<Record<string, unknown>> };

type MongoOperation = {
  readonly kind: string;
  readonly key: string;
  readonly value?: Value;
  readonly expected?: Value;
  readonly options?: Options;
};

/** `found`: what a read found, or the answer to a command. `code` is MongoDB's, where the server has refused. */
export type ClientReply =
  | { readonly ok: true; readonly found: unknown }
  | { readonly ok: false; readonly error: string; readonly code: number | null };

type Document = { readonly _id: string; readonly value: unknown };

/**
 * The client at one node, which lives as long as the program: mongodb-client.ts URI NODE. Without a URI it says
 * the version of its driver.
 */
const [, , uri, self = ''] = process.argv;
if (uri === undefined) {
  const { version } = createRequire(import.meta.url)('mongodb/package.json') as { version: string };
  process.stdout.write(`${version}\n`);
} else {
  void serve(new MongoClient(uri)).then(() => process.exit());
}

function serve(client: MongoClient): Promise<void> {
  const session = client.startSession({ causalConsistency: true });
  const documents = client.db('test').collection<Document>('class');
  return answerRequests<ClientRequest, ClientReply>((request) => {
    const answer =
      'command' in request
        ? client.db('admin').command(request.command)
        : sendRequest(
            documents,
            request.ask,
            request.ask.options?.['session'] === 'causal' ? { session } : {},
          );
    return answer.then(
      (found: unknown) => ({ ok: true, found }),
      (error: unknown) => ({ ok: false, ...wordsOf(error) }),
    );
  });
}

/** A document has the key as its `_id` and one field, `value`. Resolves with what a read found, or whether a `cas` wrote. */
async function sendRequest(
  documents: Collection<Document>,
  { kind, key, value = null, expected = null, options = {} }: MongoOperation,
  session: object,
): Promise<unknown> {
  const one = { _id: key };
  if (kind === 'read') {
    const found = await documents.findOne(one, { ...session, ...readOptions(options) });
    return found?.value ?? null;
  }
  const w = options['w'];
  const wtimeoutMS = options['wtimeout'];
  const writeConcern = {
    ...(w === undefined ? {} : { w: w as 'majority' | number }),
    ...(wtimeoutMS === undefined ? {} : { wtimeoutMS: Number(wtimeoutMS) }),
  };
  const how = { ...session, ...(Object.keys(writeConcern).length === 0 ? {} : { writeConcern }) };
  switch (kind) {
    case 'delete':
      await documents.deleteOne(one, how);
      return null;
    case 'increment':
      await documents.findOneAndUpdate(one, changeOf('$inc', value ?? 1), { ...how, upsert: true });
      return null;
    case 'cas': {
      // With nothing expected it inserts, and fails where there is something.
      const filter = { ...one, value: expected };
      const upsert = expected === null;
      const before = await documents.findOneAndUpdate(filter, changeOf('$set', value), { ...how, upsert });
      return upsert || before !== null;
    }
    default: {
      const operator = OPERATORS[kind];
      if (operator === undefined) throw new Error(`mongodb: ${kind} cannot be measured`);
      await documents.updateOne(one, changeOf(operator, value), { ...how, upsert: kind !== 'remove' });
      return null;
    }
  }
}

const OPERATORS: Readonly<Record<string, string>> = {
  write: '$set',
  append: '$push',
  add: '$addToSet',
  remove: '$pull',
};

function changeOf(operator: string, value: Value): UpdateFilter<Document> {
  return { [operator]: { value } };
}

function readOptions(options: Options): object {
  const level = options['readConcern'] as ReadConcernLevel | undefined;
  const mode = (options['readPreference'] ?? 'primary') as ReadPreferenceMode;
  const maxTimeMS = options['maxTimeMS'];
  return {
    ...(level === undefined ? {} : { readConcern: { level } }),
    // On one machine all members are equally near. Where more than one will do, the node's own is the nearest.
    ...(mode === 'primary' ? {} : { readPreference: new ReadPreference(mode, [{ node: self }, {}]) }),
    ...(maxTimeMS === undefined ? {} : { maxTimeMS: Number(maxTimeMS) }),
  };
}

function wordsOf(error: unknown): { readonly error: string; readonly code: number | null } {
  if (!(error instanceof Error)) return { error: String(error), code: null };
  const code = 'code' in error && typeof error.code === 'number' ? error.code : null;
  return { error: error.message, code };
}
