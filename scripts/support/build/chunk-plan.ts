/** A module's static imports, and the length of its code. */
export type ModuleGraph = ReadonlyMap<string, { readonly imports: readonly string[]; readonly size: number }>;

/** Named parts of the product, each with patterns for the modules that it starts from. */
export type Parts = Readonly<Record<string, readonly RegExp[]>>;

/** Modules that the same parts need. `users` has one bit for each part. */
type Group = {
  users: number;
  readonly modules: string[];
  readonly imports: Set<Group>;
  readonly size: number;
};

/**
 * Names a chunk for each module that these parts import statically: modules that the same parts need share one. A chunk
 * then joins one that more parts need, if they load at most `maxWaste` unused characters for it altogether.
 *
 * A chunk only imports chunks that more parts need, so chunks cannot form a cycle.
 */
export function planChunks(graph: ModuleGraph, parts: Parts, maxWaste: number): Map<string, string> {
  const groups = groupByUsers(graph, Object.values(parts));
  for (let merge = cheapestMerge(groups); merge && merge.waste <= maxWaste; merge = cheapestMerge(groups))
    for (const group of merge.groups) group.users |= merge.users;

  const names = Object.keys(parts);
  return new Map(
    groups.flatMap(({ users, modules }) => {
      const name = names.find((_name, bit) => users === 1 << bit) ?? `shared${users}`;
      return modules.map((id) => [id, name] as const);
    }),
  );
}

function groupByUsers(graph: ModuleGraph, parts: readonly (readonly RegExp[])[]): Group[] {
  const importsOf = (id: string): string[] => graph.get(id)?.imports.filter((one) => graph.has(one)) ?? [];
  const usersOf = new Map<string, number>();
  parts.forEach((patterns, bit) => {
    const starts = patterns.flatMap((pattern) => modulesMatching(graph, pattern));
    for (const id of reachable(starts, importsOf)) usersOf.set(id, (usersOf.get(id) ?? 0) | (1 << bit));
  });

  // Sorted, because the bundler finds modules in a different order each time.
  const groups = [...new Set(usersOf.values())]
    .sort((a, b) => a - b)
    .map((users): Group => {
      const modules = [...usersOf.keys()].filter((id) => usersOf.get(id) === users);
      const size = modules.reduce((sum, id) => sum + (graph.get(id)?.size ?? 0), 0);
      return { users, modules, size, imports: new Set() };
    });
  for (const group of groups) {
    const imported = new Set(group.modules.flatMap(importsOf).map((id) => usersOf.get(id)));
    for (const other of groups) if (imported.has(other.users)) group.imports.add(other);
  }
  return groups;
}

function modulesMatching(graph: ModuleGraph, pattern: RegExp): string[] {
  const modules = [...graph.keys()].filter((id) => pattern.test(id));
  if (modules.length === 0) throw new Error(`No module matches ${pattern}. Has a page's file been moved?`);
  return modules;
}

/** `users` come to load `groups`: a chunk, and everything that it imports. */
type Merge = { readonly groups: readonly Group[]; readonly users: number; readonly waste: number };

function cheapestMerge(groups: readonly Group[]): Merge | undefined {
  const chunks = [...new Set(groups.map(({ users }) => users))];
  const merges = chunks.flatMap((chunk) => {
    const members = groups.filter(({ users }) => users === chunk);
    const moved = [...reachable(members, ({ imports }) => imports)];
    const hosts = chunks.filter((users) => users !== chunk && (users & chunk) === chunk);
    return hosts.map((users) => ({
      groups: moved,
      users,
      waste: moved.reduce((sum, group) => sum + group.size * countBits(users & ~group.users), 0),
    }));
  });
  return merges.sort((a, b) => a.waste - b.waste)[0];
}

function reachable<T>(starts: Iterable<T>, next: (item: T) => Iterable<T>): Set<T> {
  const reached = new Set(starts);
  for (const item of reached) for (const other of next(item)) reached.add(other);
  return reached;
}

function countBits(bits: number): number {
  let count = 0;
  for (let rest = bits; rest !== 0; rest &= rest - 1) count++;
  return count;
}
