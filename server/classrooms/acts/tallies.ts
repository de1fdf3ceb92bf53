import { countLost, summarize, type ClusterSummary } from '../../../shared/analysis/summary.ts';
import type { ActResult } from '../../../shared/wire/act-result.ts';
import type { ClusterNews } from '../../../shared/wire/classroom.ts';
import type { Clock } from '../../clock.ts';
import { Sparingly } from '../../clusters/recording/sparingly.ts';
import type { Part } from './seated-cluster.ts';
import type { People } from '../state/people.ts';

/** So old a summary may be before it is made anew, real milliseconds. */
const FRESH_MS = 1000;

/** Something that was found out about a cluster. `at`: real milliseconds. */
type Found<T> = { readonly at: number; readonly what: T };

/**
 * Each cluster in a few words, for a wall that shows many. One at a time is looked at, and sparingly: the classes
 * themselves come first. Lost writes take long to find, so they are counted by themselves: thirty clusters must not
 * wait for that before the wall shows that all of them are cut. A single cluster is folded by every screen, which
 * knows more.
 */
export class Tallies {
  readonly #people: People;
  readonly #clock: Clock;
  readonly #looking: Sparingly;
  readonly #counting: Sparingly;
  readonly #known = new Map<Part, Found<ClusterSummary>>();
  readonly #lost = new Map<Part, Found<number>>();

  constructor(people: People, clock: Clock) {
    this.#people = people;
    this.#clock = clock;
    this.#looking = new Sparingly(clock);
    this.#counting = new Sparingly(clock);
  }

  /** Looks at the cluster that was not looked at for longest. To be called often. */
  refresh(parts: readonly Part[]): void {
    if (parts.length < 2) return;
    this.#renew(this.#lost, this.#counting, parts, (part) => countLost(part.cluster.sequencer.fold));
    this.#renew(this.#known, this.#looking, parts, (part) =>
      summarize(part.cluster.sequencer.fold, this.#lost.get(part)?.what ?? 0),
    );
  }

  /** Forgets the clusters of acts that are over. */
  keep(parts: readonly Part[]): void {
    for (const found of [this.#known, this.#lost]) {
      for (const part of found.keys()) if (!parts.includes(part)) found.delete(part);
    }
  }

  #renew<T>(
    found: Map<Part, Found<T>>,
    sparingly: Sparingly,
    parts: readonly Part[],
    find: (part: Part) => T,
  ): void {
    if (!sparingly.rested) return;
    const now = this.#clock.now();
    const ages = parts.map((part) => ({ part, at: found.get(part)?.at ?? -Infinity }));
    const oldest = ages.reduce((old, one) => (one.at < old.at ? one : old));
    if (now - oldest.at < FRESH_MS) return;
    found.set(oldest.part, { at: now, what: sparingly.do(() => find(oldest.part)) });
  }

  newsOf(part: Part): ClusterNews {
    const { header, class: state } = part.cluster.sequencer.fold;
    const summary = this.#known.get(part)?.what ?? null;
    return {
      id: header.id,
      system: header.system,
      workload: header.workload,
      nodes: header.nodes.length,
      students: this.#people.at(header.id).length,
      held: state.held,
      ended: state.ended,
      summary:
        summary === null
          ? null
          : { ...summary, sides: summary.sides.map((side) => ({ ...side, groups: [...side.groups] })) },
    };
  }
}

/** How an act went, its clusters put together by what they played. `pause` is awaited between them. */
export async function resultsOf(parts: readonly Part[], pause: () => Promise<void>): Promise<ActResult[]> {
  const results = new Map<string, ActResult>();
  for (const { cluster } of parts) {
    const { fold } = cluster.sequencer;
    const { id, system, workload } = fold.header;
    const { writes, conflicts } = summarize(fold);
    await pause();
    const key = `${system} ${workload}`;
    const known = results.get(key);
    results.set(key, {
      system,
      workload,
      clusters: (known?.clusters ?? 0) + 1,
      recording: known?.recording ?? id,
      writes: {
        ok: (known?.writes.ok ?? 0) + writes.ok,
        fail: (known?.writes.fail ?? 0) + writes.fail,
        info: (known?.writes.info ?? 0) + writes.info,
        lost: (known?.writes.lost ?? 0) + writes.lost,
      },
      conflicts: (known?.conflicts ?? 0) + conflicts,
    });
  }
  return [...results.values()];
}
