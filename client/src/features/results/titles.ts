import systems from '../../../../shared/systems/index.ts?loaders';
import workloads from '../../../../shared/workloads/index.ts?loaders';

type Loaders = Readonly<Record<string, (() => Promise<unknown>) | undefined>>;

/** People's names for what classes play, by their ids. */
export type Titles = {
  readonly systems: ReadonlyMap<string, string>;
  readonly workloads: ReadonlyMap<string, string>;
};

/**
 * The titles of these systems and workloads. Each is in the file of its thing, which a phone that has played it has
 * already. One that this page does not know, or cannot load now, is left out.
 */
export async function loadTitles(
  played: readonly { readonly system: string; readonly workload: string }[],
): Promise<Titles> {
  const [ofSystems, ofWorkloads] = await Promise.all([
    titlesOf(
      systems,
      played.map(({ system }) => system),
    ),
    titlesOf(
      workloads,
      played.map(({ workload }) => workload),
    ),
  ]);
  return { systems: ofSystems, workloads: ofWorkloads };
}

async function titlesOf(loaders: Loaders, ids: readonly string[]): Promise<Map<string, string>> {
  const titles = new Map<string, string>();
  for (const id of new Set(ids)) {
    const found = (await loaders[id]?.().catch(() => undefined)) as { readonly title: string } | undefined;
    if (found !== undefined) titles.set(id, found.title);
  }
  return titles;
}
