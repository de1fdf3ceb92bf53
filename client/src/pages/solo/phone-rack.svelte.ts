import type { PhoneStatus, PhoneTask } from './pane-host.ts';

/** Decides which phones are in view. A phone that the lesson waits for comes forward; the others keep their places. */
export class PhoneRack {
  /** Null until a phone has loaded. */
  statuses: readonly (PhoneStatus | null)[] = $state.raw([]);
  /** The phone in each place, from left to right. */
  shown: readonly number[] = $state.raw([0]);
  /** All phones, the one that was needed longest ago first. */
  #byUse: number[];

  constructor(count: number) {
    this.statuses = Array.from({ length: count }, () => null);
    this.#byUse = this.statuses.map((_, phone) => phone).reverse();
  }

  /** Phones out of view load one after another, once those before them have. */
  mayLoad(phone: number): boolean {
    const isFirst = phone < this.shown.length;
    return (
      isFirst ||
      this.statuses[phone] !== null ||
      this.statuses.slice(0, phone).every((status) => status !== null)
    );
  }

  /** What the person should do on the phones before going on. One vote is enough. */
  get task(): PhoneTask | null {
    const tasks = this.statuses.map((status) => status?.task);
    if (tasks.includes('turn')) return 'turn';
    const voters = tasks.filter((task) => task !== undefined);
    if (voters.length > 0 && voters.every((task) => task === 'vote')) return 'vote';
    return tasks.includes('goal') ? 'goal' : null;
  }

  isWaitedFor(phone: number): boolean {
    const task = this.statuses[phone]?.task;
    return task === this.task && (task === 'turn' || task === 'vote');
  }

  report(phone: number, status: PhoneStatus): void {
    const before = this.statuses[phone]?.task;
    this.statuses = this.statuses.with(phone, status);
    if (before === status.task) return;
    const waitedFor = this.statuses.flatMap((_, one) => (this.isWaitedFor(one) ? [one] : []));
    for (const one of waitedFor) {
      if (this.shown.includes(one) || !this.shown.every((other) => this.isWaitedFor(other))) this.show(one);
    }
  }

  show(phone: number): void {
    this.#byUse = [...this.#byUse.filter((one) => one !== phone), phone];
    if (this.shown.includes(phone)) return;
    const inView = this.#byUse.filter((one) => this.shown.includes(one));
    const replaced = inView.find((one) => !this.isWaitedFor(one)) ?? inView[0];
    this.shown = this.shown.map((one) => (one === replaced ? phone : one));
  }

  setPlaces(places: number): void {
    if (Math.min(places, this.statuses.length) === this.shown.length) return;
    this.shown = this.#byUse.slice(-places).sort((a, b) => a - b);
  }
}
