import { createHash } from 'node:crypto';
import fs from 'node:fs/promises';
import path from 'node:path';
import * as v from 'valibot';
import { classroomOf } from '../../../shared/classroom/recording-id.ts';
import { isId } from '../recording-name.ts';
import { putFile } from '../replace-file.ts';
import { reasonOf, StoreError } from '../store.ts';

/** Written last: a folder without it is an interrupted backup. */
const MANIFEST = 'backup.json';
const FORMAT = 1;

const Id = v.pipe(v.string(), v.check(isId));
const Checksum = v.pipe(v.string(), v.regex(/^[\da-f]{64}$/));

const ClassEntry = v.pipe(
  v.object({
    id: Id,
    code: v.nullable(v.string()),
    /** The checksum of the classroom file; null if there is none. */
    people: v.nullable(Checksum),
    recordings: v.array(v.object({ id: Id, sha256: Checksum })),
  }),
  v.check(({ id, recordings }) => recordings.every((recording) => classroomOf(recording.id) === id)),
);
export type ClassEntry = v.InferOutput<typeof ClassEntry>;

const Manifest = v.object({ format: v.literal(FORMAT), created: v.string(), classes: v.array(ClassEntry) });
const NewerManifest = v.object({ format: v.pipe(v.number(), v.minValue(FORMAT + 1)) });

export const recordingFile = (id: string): string => `${id}.jsonl`;
export const peopleFile = (classroom: string): string => `${classroom}.people.json`;

/** A backup: a data folder's files without restart snapshots, and a manifest of checksums. Throws StoreError. */
export class BackupFolder {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Creates the folder with owner-only access, because it will hold students' names. An empty one may exist. */
  async create(): Promise<void> {
    const names = await fs
      .mkdir(this.#folder, { recursive: true, mode: 0o700 })
      .then(() => fs.readdir(this.#folder))
      .catch((error: unknown) => {
        throw new StoreError('unwritable', `cannot create the folder ${this.#folder}: ${reasonOf(error)}`);
      });
    if (names.length > 0)
      throw new StoreError('unwritable', `${this.#folder} is not empty. Use a new folder for each backup.`);
  }

  /** Returns the checksum. */
  async write(file: string, bytes: Buffer): Promise<string> {
    await putFile(fs, path.join(this.#folder, file), bytes);
    return checksumOf(bytes);
  }

  async finish(classes: readonly ClassEntry[], now: number): Promise<void> {
    const manifest = { format: FORMAT, created: new Date(now).toISOString(), classes };
    await this.write(MANIFEST, Buffer.from(`${JSON.stringify(manifest, null, 2)}\n`));
  }

  async classes(): Promise<readonly ClassEntry[]> {
    const text = await fs.readFile(path.join(this.#folder, MANIFEST), 'utf8').catch((error: unknown) => {
      throw new StoreError(
        'unreadable',
        `${this.#folder} is not a complete backup: cannot read ${MANIFEST} (${reasonOf(error)}). To import a copy of a data folder, use move.`,
      );
    });
    const json = parseJson(text);
    const manifest = v.safeParse(Manifest, json);
    if (manifest.success) return manifest.output.classes;
    const fault = v.is(NewerManifest, json)
      ? 'was written by a newer version; restore with that version'
      : 'is damaged';
    throw new StoreError('unreadable', `${path.join(this.#folder, MANIFEST)} ${fault}`);
  }

  async read(file: string, checksum: string): Promise<Buffer> {
    const bytes = await fs.readFile(path.join(this.#folder, file)).catch((error: unknown) => {
      throw new StoreError('unreadable', `cannot read ${file} in the backup: ${reasonOf(error)}`);
    });
    if (checksumOf(bytes) === checksum) return bytes;
    throw new StoreError('unreadable', `${file} has changed since the backup was made (checksum mismatch)`);
  }
}

function checksumOf(bytes: Buffer): string {
  return createHash('sha256').update(bytes).digest('hex');
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text.replace(/^\uFEFF/, ''));
  } catch {
    return null;
  }
}
