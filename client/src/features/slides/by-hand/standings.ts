import type { PlotPanel } from '#shared/teaching/slide.ts';

/** `points`: by round; null where a round is not known. */
export type PlayerPoints = {
  readonly name: string;
  readonly points: readonly (number | null)[];
  readonly total: number;
};

function standing(name: string, points: readonly (number | null)[]): PlayerPoints {
  return { name, points, total: points.reduce<number>((sum, one) => sum + (one ?? 0), 0) };
}

/** The best team first. */
export function teamStandings(
  panels: readonly PlotPanel[],
  nameOf: (cluster: number) => string,
): PlayerPoints[] {
  const teams = new Set(panels.flatMap(({ clusters }) => clusters.map(({ cluster }) => cluster)));
  return [...teams]
    .map((team) =>
      standing(
        nameOf(team),
        panels.map(({ clusters }) => clusters.find(({ cluster }) => cluster === team)?.points ?? null),
      ),
    )
    .sort((a, b) => b.total - a.total);
}

export function botStandings(panels: readonly PlotPanel[]): PlayerPoints[] {
  return (panels[0]?.bots ?? []).map(({ label }, i) =>
    standing(
      label,
      panels.map(({ bots }) => bots[i]?.points ?? null),
    ),
  );
}
