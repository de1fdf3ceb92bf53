/*
 * What a test saw happen in a term, and the marks that follow from it by the manual's rules. It is the oracle for every
 * view of the marks, so it imports nothing from the product.
 */

/** One time that somebody joined. `identity` is the same for the devices that gave one name and ID. */
export type Device = { person: string; token: string; identity: string; name: string; studentId?: string };

export type Meeting = { began: number | null; there: Set<Device> };

/** At a goal, `choice` is 1 if the device's cluster reached it. */
export type Answer = { device: Device; round: number; choice: number };

/** One time that a question was asked. */
export type Asking = {
  number: number;
  kind: 'lesson' | 'exercise' | 'goal' | 'case' | 'own' | 'number' | 'opinion' | 'run' | 'again';
  /** It was asked before the experiment that answers it. */
  isPrediction?: boolean;
  /** The same for a question that a lesson of one title repeats. */
  question?: string;
  choices: number;
  /** Null if only the teacher can say. */
  key: number | null;
  /** Only for a number: its allowed error. Its `choices` are the numbers from 0. */
  within?: number;
  state: 'open' | 'left' | 'shown';
  /** The one in which it was first answered, or from which most of a goal's marks come. */
  meeting: Meeting | null;
  /** In the order in which they were given. */
  answers: Answer[];
};

export type Vote = 'first' | 'last';
export type Correction = { isCounted?: boolean; right?: number[]; within?: number; vote?: Vote };

/** `carries`: the earlier askings whose marks stand in for missing answers, the latest first. */
export type Column = { asking: Asking; isCounted: boolean; carries: Asking[] };

/** `+` is right, `-` wrong, `o` an answer to a question without a key, and `.` no answer. */
export type Cell = '+' | '-' | 'o' | '.';

export class Diary {
  readonly timeZone: string;
  readonly devices: Device[] = [];
  readonly meetings: Meeting[] = [];
  readonly askings: Asking[] = [];

  counts: Vote | 'any' = 'last';
  predictions: 'any' | 'right' = 'any';
  /** The points that the teacher has given. */
  readonly gifts: { device: Device; subject: Asking | Meeting }[] = [];
  readonly corrections = new Map<Asking, Correction>();
  /** The device to which the teacher has tied another, or the device itself if it is separated. */
  readonly moved = new Map<Device, Device>();

  constructor(timeZone: string) {
    this.timeZone = timeZone;
  }

  /** As `2026-09-01`. */
  dayOf({ began }: Meeting): string {
    return new Date(began).toLocaleDateString('sv', { timeZone: this.timeZone });
  }

  get days(): string[] {
    return [...new Set(this.meetings.map((meeting) => this.dayOf(meeting)))];
  }

  meetingsOn(day: string | null): Meeting[] {
    return this.meetings.filter((meeting) => day === null || this.dayOf(meeting) === day);
  }

  /** Each row's devices. The first gives the row its name, and the others are in the order in which they joined. */
  get rows(): Device[][] {
    const heads = new Set(this.devices.map((device) => this.headOf(device)));
    return [...heads].map((head) => [
      head,
      ...this.devices.filter((device) => device !== head && this.headOf(device) === head),
    ]);
  }

  /** Null if the teacher's decisions go round in a circle. */
  headOf(device: Device, steps = 0): Device | null {
    const next = this.moved.get(device) ?? this.devices.find(({ identity }) => identity === device.identity);
    if (next === device) return device;
    return steps > this.devices.length ? null : this.headOf(next, steps + 1);
  }

  /** The first device, and those that the teacher has decided about. */
  trustedIn(row: readonly Device[]): Device[] {
    return row.filter((device) => device === row[0] || this.moved.has(device));
  }

  idOf(row: readonly Device[]): string | undefined {
    return this.trustedIn(row).find(({ studentId }) => studentId !== undefined)?.studentId;
  }

  columnsOn(day: string | null): Column[] {
    const meetings = this.meetingsOn(day);
    const askings = this.askings.filter(({ meeting }) => meetings.includes(meeting));
    return askings.map((asking) => {
      const repeats = askings.filter(
        (other) => other === asking || (other.question !== undefined && other.question === asking.question),
      );
      const withMarks = repeats.filter((one) => this.#hasMarks(one));
      const isLast = withMarks.at(-1) === asking;
      const { isCounted = isLast && this.#countsByDefault(asking) } = this.correctionOf(asking);
      const earlier = withMarks.slice(0, -1).filter((one) => this.correctionOf(one).isCounted !== true);
      return { asking, isCounted, carries: isLast ? earlier.toReversed() : [] };
    });
  }

  correctionOf(asking: Asking): Correction {
    return this.corrections.get(asking) ?? {};
  }

  /** Empty if nobody knows. */
  rightChoicesOf(asking: Asking): number[] {
    return this.correctionOf(asking).right ?? (asking.key === null ? [] : [asking.key]);
  }

  withinOf(asking: Asking): number {
    const correction = this.correctionOf(asking);
    return (correction.right === undefined ? asking.within : correction.within) ?? 0;
  }

  isForAnswering({ isPrediction = false }: Asking): boolean {
    return this.counts === 'any' || (isPrediction && this.predictions === 'any');
  }

  isGiven(devices: readonly Device[], { asking, carries, isCounted }: Column): boolean {
    const subjects = [asking, ...carries].flatMap((one) => [one, one.meeting]);
    return (
      isCounted &&
      this.gifts.some(({ device, subject }) => devices.includes(device) && subjects.includes(subject))
    );
  }

  /** The cell of these devices, as if they were one phone. Without `vote`, it is for the vote that counts. */
  cellOf(devices: readonly Device[], { asking, carries }: Column, vote?: Vote): Cell {
    const cells = [asking, ...carries].map((one) => this.#ownCell(devices, one, vote));
    if (asking.kind === 'goal' && cells.includes('+')) return '+';
    return cells.find((cell) => cell !== '.') ?? '.';
  }

  hasPoint(devices: readonly Device[], column: Column): boolean {
    const cell = this.cellOf(devices, column);
    const isEarned = this.isForAnswering(column.asking) ? cell !== '.' : cell === '+';
    return column.isCounted && (isEarned || this.isGiven(devices, column));
  }

  totalOf(devices: readonly Device[], columns: readonly Column[]): number {
    return columns.filter((column) => this.hasPoint(devices, column)).length;
  }

  /**
   * Whether a row must say Check, because a device that the teacher has not confirmed has another name or costs it a
   * point. Null if such a device only contradicts a right answer in some other way, which may be flagged or not.
   */
  needsCheck(row: readonly Device[], columns: readonly Column[]): boolean | null {
    const unconfirmed = row.slice(1).filter((device) => !this.moved.has(device));
    const trusted = row.filter((device) => !unconfirmed.includes(device));
    const costsPoint = columns.some(
      (column) => this.hasPoint(trusted, column) && !this.hasPoint(row, column),
    );
    if (costsPoint || unconfirmed.some(({ name }) => trusted.every((one) => one.name !== name))) return true;
    const isDisputed = (column: Column) =>
      this.cellOf(row, column) === '-' &&
      unconfirmed.some((device) => this.cellOf([device], column) === '-') &&
      row.some((device) => this.cellOf([device], column) === '+');
    return columns.some(isDisputed) ? null : false;
  }

  /** A later device and its row do not see each other's answers, until the teacher confirms it. */
  devicesSeenBy(device: Device): Device[] {
    const row = this.rows.find((devices) => devices.includes(device));
    const trusted = this.trustedIn(row);
    return trusted.includes(device) ? trusted : [device];
  }

  /** How many rows have a marked answer from before any discussion, and how many of them were right. */
  scoreOf(column: Column): { answered: number; right: number } {
    const cells = this.rows
      .filter((row) => this.answeredAlone(row, column))
      .map((row) => this.cellOf(row, column, 'first'))
      .filter((cell) => cell !== 'o');
    return { answered: cells.length, right: cells.filter((cell) => cell === '+').length };
  }

  /** Whether a cell has an answer from before any discussion. */
  answeredAlone(devices: readonly Device[], { asking, carries }: Column): boolean {
    const answers = [asking, ...carries].map((one) => answersOf(devices, one)).find((own) => own.length > 0);
    return answers?.some(({ round }) => round === 0) === true;
  }

  /** For a failure's message. */
  toString(): string {
    const askings = this.askings.map((asking) => {
      const { number, kind, question = '', state } = asking;
      return `${number} ${kind} ${question} ${state} ${JSON.stringify(this.correctionOf(asking))}`;
    });
    const moves = [...this.moved].map(([device, head]) => `${device.person} in the row of ${head.person}`);
    return [`${this.counts} answer counts`, ...askings, ...moves].join('; ');
  }

  #countsByDefault({ kind, state }: Asking): boolean {
    if (kind === 'goal' || kind === 'again' || state === 'open') return false;
    return state === 'shown' || this.counts === 'any';
  }

  #hasMarks(asking: Asking): boolean {
    const isCountedByTeacher = this.correctionOf(asking).isCounted === true;
    return asking.state === 'shown' || this.#countsByDefault(asking) || isCountedByTeacher;
  }

  #ownCell(devices: readonly Device[], asking: Asking, vote?: Vote): Cell {
    const own = answersOf(devices, asking);
    if (own.length === 0) return '.';
    if (asking.kind === 'goal') return own.some(({ choice }) => choice === 1) ? '+' : '-';
    const right = this.rightChoicesOf(asking);
    if (asking.state === 'open' || right.length === 0) return 'o';
    // Within one vote, the later answer replaces the earlier one.
    const byVote = [0, 1].flatMap((round) => own.findLast((answer) => answer.round === round) ?? []);
    const counted = vote ?? this.correctionOf(asking).vote ?? this.counts;
    const { choice } = byVote.at(counted === 'first' ? 0 : -1);
    return right.some((key) => Math.abs(choice - key) <= this.withinOf(asking)) ? '+' : '-';
  }
}

function answersOf(devices: readonly Device[], { answers }: Asking): Answer[] {
  return answers.filter(({ device }) => devices.includes(device));
}
