import { classroomOf } from '#shared/classroom/recording-id.ts';
import type { Entry } from '#shared/engine/command.ts';
import { readRecording } from '#shared/recording/read.ts';
import { Replay } from '#shared/recording/replay.ts';
import type { SimulatedDisk } from './disk.ts';
import type { Machine } from './machine.ts';
import type { End, Recorded } from './recorded.ts';
import type { Room } from './room.ts';
import { FOLDER, type Trouble } from './server.ts';

/** More than the holidays between two lives, so only a recording that has expired can gain this much. */
const RENEWED_BY_MS = 9 * 24 * 3600 * 1000;

/**
 * What people can rely on, whatever happens to the server:
 *
 * P1 An acknowledged command is in the recording once, at the place that was told. After a loss of power this holds for
 *    commands of the instructor.
 * P2 A reference is at most once in a recording, and asked again it has the same answer.
 * P3 An entry that was shown is never another one, and time that was shown does not go back.
 * P4 A student with a confirmed seat gets that seat and no other, until the instructor takes it or the student has
 *    been absent for hours.
 * P5 A taken seat has one owner, and an owner one seat.
 * P6 A class stops only by a disk that lost something, and no error is logged without a fault of the disk.
 * P7 Every browser and every wall computes what the server has.
 * P8 Forty seconds after the last fault every class takes commands, answers its students, and its time passes;
 *    a lesson can be given to its end.
 * P9 A recording played from its start agrees with all its checkpoints.
 * P10 Nobody who does not belong to a class learns or changes anything of it.
 * P11 Once a recording can be written, it has everybody who is connected as present, and other students as away.
 * P12 A crash while an expired class is being set aside does not renew it.
 *
 * People and the world around them tell here what they see; the first promise that is not kept ends the run.
 */
export class Promises {
  readonly rooms: Room[] = [];
  readonly #machine: Machine;
  readonly #disk: SimulatedDisk;
  /** Each active recording at the last audit, by ID. */
  readonly #audited = new Map<string, { readonly bytes: Buffer; readonly touched: number }>();
  #broken: string | null = null;

  constructor(machine: Machine, disk: SimulatedDisk) {
    this.#machine = machine;
    this.#disk = disk;
  }

  /** The first promise that was not kept; null as long as all were. */
  get broken(): string | null {
    return this.#broken;
  }

  break(promise: `P${number}`, message: string): void {
    this.#machine.note(`BROKEN ${promise} ${message}`);
    this.#broken ??= `${promise}: ${message}`;
  }

  named(room: Room, ref: string, act: number, id: string): void {
    this.#demand('P2', room.name(ref, act, id));
  }

  shown(recorded: Recorded, entries: readonly Entry[]): void {
    this.#demand('P3', recorded.show(entries));
  }

  /** The server has written into its log. */
  logged({ level, message, facts }: Trouble): void {
    const text = `${level}: ${message} ${JSON.stringify(facts)}`;
    this.#machine.note(text);
    if (level === 'warn' || this.#disk.troubles.hasFailed) return;
    // A server that was killed while it set an old class aside is followed by one that misses the people, and goes on.
    const { recording } = facts as { recording?: string };
    const isHalfAside = this.#disk.peek(`${FOLDER}/set-aside/${recording}.people.json`) !== undefined;
    if (!isHalfAside) this.break('P6', text);
  }

  /** Compares the disk with what people were told, while no server runs. */
  audit(end: End): void {
    for (const room of this.rooms) {
      const files = this.#disk.recordingsOf(FOLDER, room.id);
      if (!files.has(room.id)) {
        // One that has ended gets old, and is deleted.
        if (!room.mayHaveEnded) this.break('P1', `${room.id} is gone`);
        continue;
      }
      if ([...files.values()].some((bytes) => bytes.at(-1) !== 10)) this.#machine.saw('a torn tail');
      const lost = () => this.#machine.saw('an operation lost with the power, as documented');
      // An old class is set aside one recording at a time, so a crash can leave some of them in each folder.
      const setAside = room.mayHaveEnded ? [...this.#disk.recordingsOf(`${FOLDER}/set-aside`, room.id)] : [];
      this.#demand('P1', room.audit(new Map([...setAside, ...files]), end, lost));
      if (setAside.length > 0) this.#machine.saw('a class partly set aside');
    }
    this.#auditDates();
  }

  /** A wrong date is corrected by redating recordings, and a failed write may change nothing but a file's date. */
  #auditDates(): void {
    const isExcused = this.#machine.seen.has('a start with a wrong date') || this.#disk.troubles.hasFailed;
    for (const room of this.rooms.filter(({ mayHaveEnded }) => mayHaveEnded)) {
      for (const [id, bytes] of this.#disk.recordingsOf(FOLDER, room.id)) {
        const touched = this.#disk.touched(`${FOLDER}/${id}.jsonl`) ?? 0;
        const before = this.#audited.get(id);
        const isRenewed = before?.bytes.equals(bytes) === true && touched - before.touched > RENEWED_BY_MS;
        if (isRenewed && !isExcused) this.break('P12', `${id} was not written to, but has a newer date`);
        this.#audited.set(id, { bytes: Buffer.from(bytes), touched });
      }
    }
  }

  /** Plays every class again from its start: it must come to the same end, by every checkpoint on the way. */
  replay(): void {
    for (const [id, bytes] of this.rooms.flatMap((room) => [...this.#disk.recordingsOf(FOLDER, room.id)])) {
      const { recording } = readRecording(bytes.toString());
      if (this.#wasNeverBegun(id, bytes)) continue;
      if (recording === null) return this.break('P9', `${id} cannot be read`);
      const replay = new Replay(recording);
      replay.play(replay.end);
      this.#machine.saw('a class replayed from its start');
      this.#demand('P9', replay.disagreement && `${id}: ${replay.disagreement.message}`);
    }
  }

  /** A crash while a recording is being created leaves a file without a header, which no act names. */
  #wasNeverBegun(id: string, bytes: Buffer): boolean {
    return (
      !bytes.includes(10) &&
      this.#disk.peek(`${FOLDER}/${classroomOf(id)}.people.json`)?.includes(`"${id}"`) === false
    );
  }

  #demand(promise: `P${number}`, fault: string | null): void {
    if (fault !== null) this.break(promise, fault);
  }
}
