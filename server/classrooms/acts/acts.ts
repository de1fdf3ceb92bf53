import { belongingOf, laterRecording } from '../../../shared/classroom/recording-id.ts';
import type { Command } from '../../../shared/engine/command.ts';
import type { Fold } from '../../../shared/engine/door.ts';
import type { Header } from '../../../shared/engine/header.ts';
import type { OpeningForm } from '../../../shared/recording/opening-form.ts';
import { CLUSTERS_MAX, type Overflow } from '../../../shared/wire/classroom.ts';
import { isoTime, type Clock } from '../../clock.ts';
import { createRecording, type Opened } from '../../clusters/opening.ts';
import { refusal, type Answer } from '../../clusters/recording/answer.ts';
import type { PersonId } from '../../clusters/seats/audience.ts';
import { groupsBy } from '../../clusters/seats/seating.ts';
import type { Store } from '../../stores/store.ts';
import type { Beginning } from '../setup/begin-class.ts';
import { deal, type Guest, type Table } from '../seating/dealing.ts';
import { OpeningError } from '../setup/opening-error.ts';
import { drawSeed, headerOf } from '../setup/opening-form.ts';
import type { Part } from './seated-cluster.ts';
import type { People } from '../state/people.ts';
import type { Place } from '../state/file-format.ts';

const ACTS_MAX = 50;

export interface ActsParts {
  readonly people: People;
  readonly store: Store;
  readonly clock: Clock;
  /** Nodes that all clusters of an act may have together. */
  readonly nodesMax: number;
  /** The clusters that are played now. */
  readonly present: () => readonly Part[];
  /** An act is on the disk: everybody goes over to its clusters. */
  readonly onBegin: (opened: readonly Opened[]) => void;
  /** Another cluster has joined the act that goes on. */
  readonly onGrow: (opened: Opened) => void;
}

/** What is played next: a cluster for each form, and what else a class can begin with. */
export type NextAct = Omit<Beginning, 'overflow'> & {
  readonly forms: readonly OpeningForm[];
  readonly overflow: Overflow;
};

/**
 * How one act follows another. The list of people decides: with its line about the new act, on the disk in one piece,
 * everybody sits in the new clusters. A server that dies before it goes on with the old ones.
 */
export class Acts {
  readonly #parts: ActsParts;
  /** An act that is about to begin, or a cluster more. */
  #change: { readonly ref: string | null; readonly done: Promise<Answer<object>> } | null = null;
  readonly #seating = new Set<Promise<unknown>>();

  constructor(parts: ActsParts) {
    this.#parts = parts;
  }

  /** Whether an act or a cluster is about to begin. Whoever comes in now waits for it. */
  get isChanging(): boolean {
    return this.#change !== null;
  }

  /** Resolves when one change is over. Another one may follow at once. */
  async settled(): Promise<void> {
    await this.#change?.done.catch(() => undefined);
  }

  /** Seats somebody in the act that goes on; the next one does not begin without them. Not while `isChanging`. */
  async seat<T>(seat: () => Promise<T>): Promise<T> {
    const seated = seat();
    this.#seating.add(seated);
    try {
      return await seated;
    } finally {
      this.#seating.delete(seated);
    }
  }

  /** Ends what is played and begins a cluster for each form, with the same people. Throws StoreError. */
  async begin(next: NextAct, ref: string): Promise<Answer<object>> {
    while (this.#change !== null && this.#change.ref !== ref) await this.settled();
    if (this.#change !== null) return this.#change.done;
    if (this.#parts.people.played.acts.some((act) => act.ref === ref)) return { ok: true };
    return this.#only(ref, async () => {
      await Promise.allSettled(this.#seating);
      return this.#begin(next, ref);
    });
  }

  /** Adds a cluster like those that are there. False where that is not possible. Throws StoreError. */
  async grow(): Promise<boolean> {
    const { ok } = await this.#only(null, () => this.#grow());
    return ok;
  }

  async #only(ref: string | null, change: () => Promise<Answer<object>>): Promise<Answer<object>> {
    const done = change();
    this.#change = { ref, done };
    try {
      return await done;
    } finally {
      this.#change = null;
    }
  }

  async #begin(next: NextAct, ref: string): Promise<Answer<object>> {
    const { forms, overflow, lesson = null, commands = [] } = next;
    const { people, clock, nodesMax } = this.#parts;
    if (people.played.acts.length >= ACTS_MAX) {
      return refusal('refused', `a classroom has at most ${ACTS_MAX} acts: open a new one`);
    }
    const act = await this.#nextNumber();
    const seed = drawSeed();
    const headers: Header[] = [];
    const students = people.all.length;
    const enough = () => headers.reduce((sum, { nodes }) => sum + nodes.length, 0) >= students;
    try {
      for (let i = 0; i < forms.length || (overflow === 'grow' && !enough()); i++) {
        const form = forms[i % forms.length];
        if (form === undefined) break;
        const id = laterRecording({ classroom: people.id, act, cluster: i + 1 });
        const header = headerOf(form, nodesMax, clock.wall(), { id, seed });
        const refused = this.#refuse([...headers, header]);
        // Whoever finds no node in as many clusters as may be shares one.
        if (refused !== null && i >= forms.length) break;
        if (refused !== null) return refusal('refused', refused);
        headers.push(header);
      }
    } catch (error) {
      if (error instanceof OpeningError) return refusal('refused', error.message);
      throw error;
    }
    const places = this.#deal(headers);
    const opened = await this.#create(headers, (header) => [
      ...takenBy(places, header.id),
      ...this.#settings(false),
      ...commands,
    ]);
    await this.#orRemove(opened, () =>
      people.played.begin({ clusters: headers.map(({ id }) => id), overflow, ref }, places, lesson),
    );
    this.#parts.onBegin(opened);
    return { ok: true };
  }

  async #grow(): Promise<Answer<object>> {
    const { people, clock, present } = this.#parts;
    const parts = present();
    const folds = parts.map(({ cluster }) => cluster.sequencer.fold);
    const header = nextAlike(folds.map((fold) => fold.header));
    const full = refusal('full', 'no further cluster can begin');
    // One that begins after a cut would have lived through something else than the others.
    if (header === null || folds.some(hasHadFault) || people.played.act.overflow !== 'grow') return full;
    const { classroom, act } = belongingOf(header.id);
    const id = laterRecording({ classroom, act, cluster: parts.length + 1 });
    const next = { ...header, id, opened: isoTime(clock.wall()) };
    if (this.#refuse([...folds.map((fold) => fold.header), next]) !== null) return full;
    const opened = await this.#create([next], () => this.#settings(true));
    await this.#orRemove(opened, () =>
      people.played.change(({ clusters }) => ({ clusters: [...clusters, next.id] })),
    );
    for (const one of opened) this.#parts.onGrow(one);
    return { ok: true };
  }

  /** Why an act may not have these clusters; null when it may. */
  #refuse(headers: readonly Header[]): string | null {
    const { nodesMax } = this.#parts;
    const nodes = headers.reduce((sum, header) => sum + header.nodes.length, 0);
    if (nodes > nodesMax) return `nodes: ${nodes} in all are more than the ${nodesMax} that are allowed here`;
    return headers.length > CLUSTERS_MAX
      ? `forms: at most ${CLUSTERS_MAX} clusters can be played at a time`
      : null;
  }

  /** An act that was never begun, because the server died on the way, may have left recordings behind. */
  async #nextNumber(): Promise<number> {
    const { people, store } = this.#parts;
    let act = belongingOf(people.played.act.clusters[0] ?? people.id).act + 1;
    const isThere = (cluster: number) =>
      store.firstLine(laterRecording({ classroom: people.id, act, cluster }));
    while ((await isThere(1)) !== undefined) act++;
    return act;
  }

  #deal(headers: readonly Header[]): ReadonlyMap<PersonId, Place> {
    const { people, present } = this.#parts;
    const parts = present();
    const guests = people.all.map((person): Guest => {
      const { cluster, node } = people.placeOf(person) ?? { cluster: '', node: '' };
      const at = parts.findIndex((part) => part.cluster.id === cluster);
      return {
        person,
        node,
        cluster: at < 0 ? null : at,
        isAway: parts[at]?.cluster.seats.has(person) !== true,
      };
    });
    const tables = headers.map(({ nodes, groups }): Table => {
      const groupOf = groupsBy(nodes, groups);
      return { nodes, groupOf: (node) => groupOf.get(node) ?? null };
    });
    const dealt = deal(guests, tables, parts.length);
    return new Map(
      dealt.map(({ person, cluster, node }) => [person, { cluster: headers[cluster]?.id ?? '', node }]),
    );
  }

  /** What the instructor has set for the class, and goes on holding. `isSameAct`: all that a further cluster needs. */
  #settings(isSameAct: boolean): Command[] {
    const fold = this.#parts.present()[0]?.cluster.sequencer.fold;
    if (fold === undefined) return [];
    const state = fold.class;
    const { locked, onLoss, pacePerMille, promised, held } = state;
    return [
      ...(locked ? [{ kind: 'lock', locked } as const] : []),
      ...(onLoss === 'keep' ? [] : [{ kind: 'policy', onLoss } as const]),
      ...(pacePerMille === 1000 ? [] : [{ kind: 'pace', perMille: pacePerMille } as const]),
      ...(promised === undefined ? [] : [{ kind: 'promise', ...promised } as const]),
      ...(isSameAct && held ? [{ kind: 'hold', held } as const] : []),
      ...(isSameAct ? qualitiesOf(fold) : []),
    ];
  }

  /** All of these recordings, or none. Throws StoreError. */
  async #create(headers: readonly Header[], begin: (header: Header) => Command[]): Promise<Opened[]> {
    const made = await Promise.allSettled(
      headers.map((header) => createRecording(this.#parts.store, header, begin(header))),
    );
    const opened = made.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []));
    const failed = made.find((one) => one.status === 'rejected');
    if (failed !== undefined) await this.#orRemove(opened, () => Promise.reject(failed.reason as Error));
    return opened;
  }

  /** Does what makes these recordings count, or takes them away again. */
  async #orRemove(opened: readonly Opened[], commit: () => Promise<void>): Promise<void> {
    try {
      await commit();
    } catch (error) {
      for (const { log, fold } of opened) {
        await log.close().catch(() => undefined);
        await this.#parts.store.remove(fold.header.id, false).catch(() => undefined);
      }
      throw error;
    }
  }
}

/** One command per student, as when they join, so that the recording shows which nodes are shared. */
function takenBy(places: ReadonlyMap<PersonId, Place>, cluster: string): Command[] {
  return [...places.values()]
    .filter((place) => place.cluster === cluster)
    .map(({ node }) => ({ kind: 'seat', node, by: 'student' }));
}

/** The kind of cluster whose turn it is, where an act has several; null for an act without any. */
function nextAlike(headers: readonly Header[]): Header | null {
  const kinds = new Map<string, Header>();
  for (const header of headers) {
    const { system, knobs, workload, stores } = header;
    const kind = JSON.stringify([system, knobs, workload, stores]);
    if (!kinds.has(kind)) kinds.set(kind, header);
  }
  return [...kinds.values()][headers.length % Math.max(1, kinds.size)] ?? null;
}

/** Slow or lossy links, as of continents far from each other. */
function qualitiesOf({ world }: Fold): Command[] {
  return world.faults.flatMap((fault): Command[] =>
    fault.kind === 'link' ? [{ kind: 'link', ...fault.links, ...fault.quality }] : [],
  );
}

function hasHadFault({ world }: Fold): boolean {
  const isWhole = world.wholeSince === 0 && world.faults.every(({ kind }) => kind === 'link');
  return !isWhole || world.nodes.some((node) => !world.node(node).up || world.node(node).paused);
}
