import { classroomOf } from '#shared/classroom/recording-id.ts';
import type { Recording } from '#shared/recording/recording.ts';
import { AT_ONCE, readStored } from '../read-stored.ts';
import { recordingFault } from '../recording-fault.ts';
import { peopleFile, recordingFile } from './backup-folder.ts';
import type { PeopleReader, PeopleSummary } from './place.ts';

/**
 * Something wrong with one file of a class. `id`: the recording's, or the class's for its people file. A `doubt` also
 * has harmless causes, so it is reported without counting as damage.
 */
export type StorageFinding = {
  readonly id: string;
  readonly file: string;
  readonly kind: 'damaged' | 'missing' | 'doubt';
  /** A sentence without its subject. */
  readonly fault: string;
  /** A newer version wrote the file, so it may well be intact. */
  readonly isNewer?: boolean;
};

export const isDamage = ({ kind }: StorageFinding): boolean => kind !== 'doubt';
export const describeFinding = ({ file, fault }: StorageFinding): string => `${file} ${fault}`;

const TORN = 'ends in the middle of a line: that is harmless after a crash, but otherwise it was cut off';

/** Checks the files of one class, each by itself and against each other. It holds one recording at a time. */
export class ClassCheck {
  readonly #id: string;
  /** Undefined if the class has no people file, and null if that cannot be read. */
  readonly #people: PeopleSummary | null | undefined;
  readonly #findings: StorageFinding[] = [];
  readonly #seen = new Set<string>();
  /** Whether somebody has used a recording, and whether a used one has yet to end. */
  #use: 'none' | 'ended' | 'unfinished' = 'none';

  constructor(id: string, people: string | undefined, reader: PeopleReader) {
    this.#id = id;
    if (people === undefined) return;
    const summary = reader.summarize(people, id);
    const owner = 'fault' in summary ? id : classroomOf(summary.recordings[0] ?? id);
    this.#people = 'fault' in summary || owner !== id ? null : summary;
    if ('fault' in summary) this.#addForPeople('damaged', summary.fault, summary.isNewer);
    else if (owner !== id) this.#addForPeople('damaged', `belongs to another class, ${owner}`);
    else if (summary.isTorn) this.#addForPeople('doubt', TORN);
  }

  /** `syncedBytes`: a length that the recording is known to have had. */
  async addRecording(id: string, bytes: Buffer, syncedBytes = 0): Promise<void> {
    this.#seen.add(id);
    const { reading, valid } = await readStored(bytes, AT_ONCE);
    const { recording, damage } = reading;
    // A recording without a class, such as one from `simulate`, may be stored under any name.
    const fault =
      recordingFault(reading, this.#people === undefined ? null : id) ??
      (valid < syncedBytes ? `is cut off: it had ${syncedBytes} bytes, and ${valid} are left` : null) ??
      (this.#lacksSeats(id, recording) ? 'is cut off: it lacks students who have joined' : null);
    if (fault !== null) this.#addForRecording(id, 'damaged', fault, damage?.code === 'newer');
    else if (damage !== null) this.#addForRecording(id, 'doubt', TORN);
    if (recording !== null && wasUsed(recording) && this.#use !== 'unfinished')
      this.#use = recording.entries.at(-1)?.command.kind === 'end' ? 'ended' : 'unfinished';
  }

  /** For a recording that cannot have been deleted through the server, which leaves nothing of it behind. */
  addLost(id: string): void {
    this.#seen.add(id);
    this.#addForRecording(id, 'missing', 'is missing');
  }

  finish(): StorageFinding[] {
    if (this.#people === undefined && this.#use !== 'none')
      this.#addForPeople(this.#use === 'ended' ? 'doubt' : 'missing', 'is missing');
    // The people file is deleted with a class's last recording.
    const isOrphan = this.#seen.size === 0;
    for (const id of this.#people?.recordings ?? []) {
      if (isOrphan) this.addLost(id);
      else if (!this.#seen.has(id))
        this.#addForRecording(id, 'doubt', 'is missing, unless it has expired or was deleted on purpose');
    }
    return this.#findings;
  }

  /** A recording that is cut at a line break is valid by itself. But a join is confirmed only once it is on the disk. */
  #lacksSeats(id: string, recording: Recording | null): boolean {
    const joined = this.#people?.joinedIn.filter((cluster) => cluster === id) ?? [];
    const seats = recording?.entries.filter(
      ({ command }) => command.kind === 'seat' && command.by === 'student',
    );
    return (seats?.length ?? 0) < joined.length;
  }

  #addForPeople(kind: StorageFinding['kind'], fault: string, isNewer = false): void {
    this.#findings.push({
      id: this.#id,
      file: peopleFile(this.#id),
      kind,
      fault,
      ...(isNewer ? { isNewer } : {}),
    });
  }

  #addForRecording(id: string, kind: StorageFinding['kind'], fault: string, isNewer = false): void {
    this.#findings.push({ id, file: recordingFile(id), kind, fault, ...(isNewer ? { isNewer } : {}) });
  }
}

/** A server that is killed while it opens a class leaves a recording that nobody has used, without a people file. */
function wasUsed({ header, entries }: Recording): boolean {
  return header.opened !== null && entries.some(({ at, ref }) => at > 0 || ref !== null);
}
