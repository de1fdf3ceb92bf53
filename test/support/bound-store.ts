import type { Store } from '#server/stores/store.ts';

/** A store's methods as own members, so that one of them can be replaced. */
export function boundStore(store: Store): Store {
  return {
    list: (ids) => store.list(ids),
    create: (id, lines) => store.create(id, lines),
    open: (id, how) => store.open(id, how),
    firstLine: (id) => store.firstLine(id),
    read: (id, bytesMax) => store.read(id, bytesMax),
    readSide: (id) => store.readSide(id),
    writeSide: (id, text) => store.writeSide(id, text),
    appendSide: (id, line, at) => store.appendSide(id, line, at),
    readSnapshot: (id) => store.readSnapshot(id),
    writeSnapshot: (id, lines) => store.writeSnapshot(id, lines),
    stamp: (id) => store.stamp(id),
    remove: (id, withSide) => store.remove(id, withSide),
    aside: store.aside,
    close: () => store.close(),
  };
}
