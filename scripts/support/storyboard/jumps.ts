/** A picture's size, and its nodes' middles and text sizes within it. In pixels. */
export type Places = {
  readonly width: number;
  readonly height: number;
  readonly nodes: readonly {
    readonly id: string;
    readonly x: number;
    readonly y: number;
    readonly size: number;
  }[];
};

/** Pixels by which a place, and a text's size, may differ before it counts. */
const SLACK = { place: 2, size: 0.2 };

/**
 * Finds nodes that move or change size between two pictures of one run. Two causes excuse that: the picture has a box
 * of another size, as above a vote, or a cut has changed the nodes' order.
 */
export class JumpCheck {
  readonly #seen = new Map<string, Places[]>();

  /** Each node that has jumped since the run's last picture of this size, with its change of size or its distance. */
  next(run: string, places: Places | null): string[] {
    if (places === null) return [];
    const earlier = this.#seen.get(run) ?? [];
    this.#seen.set(run, [...earlier, places]);
    const before = earlier.findLast(
      ({ width, height }) => Math.hypot(width - places.width, height - places.height) <= SLACK.place,
    );
    if (before === undefined) return [];
    const isReordered = orderOf(before, places) !== orderOf(places, before);
    return places.nodes.flatMap(({ id, x, y, size }) => {
      const old = before.nodes.find((node) => node.id === id);
      if (old === undefined) return [];
      if (Math.abs(size - old.size) > SLACK.size)
        return `${id} from ${old.size.toFixed(1)} to ${size.toFixed(1)} px`;
      const distance = Math.hypot(x - old.x, y - old.y);
      return distance > SLACK.place && !isReordered ? `${id} by ${Math.round(distance)} px` : [];
    });
  }
}

/** The nodes that both pictures have, along the row or the list of the first. */
function orderOf({ nodes }: Places, other: Places): string {
  const spread = (axis: 'x' | 'y'): number =>
    Math.max(...nodes.map((node) => node[axis])) - Math.min(...nodes.map((node) => node[axis]));
  const axis = spread('x') > spread('y') ? 'x' : 'y';
  return nodes
    .filter(({ id }) => other.nodes.some((node) => node.id === id))
    .sort((a, b) => a[axis] - b[axis])
    .map(({ id }) => id)
    .join();
}
