import path from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { filesOf } from './chunk-files.ts';

const PAGE = /pages\/student\/join\/JoinPage\.svelte$/;
const READER = /pages\/student\/prefetch\.ts$/;
/** Other languages, and the challenge, whose editor and sandbox are larger than everything else together. */
const LEFT_OUT = /\/translation-[\w.-]+\.compiled$|pages\/student\/modes\/challenge\.ts$/;
const SYSTEM = /shared\/systems\//;

/**
 * Lists the files that a cue can make a phone load, for `client/src/pages/student/prefetch.ts`. The list is named after
 * the chunk that reads it, so a page always gets that of its own build.
 */
export function phoneFiles(): Plugin {
  return {
    name: 'phone-files',
    generateBundle: {
      // By then, chunks that hold only styles are gone.
      order: 'post',
      handler(_options, bundle) {
        const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
        const reader = chunks.find(({ moduleIds }) => moduleIds.some((id) => READER.test(id)));
        if (reader === undefined) return this.error('no chunk contains the phone’s prefetching');

        const modules = new Set([...this.getModuleIds()].filter((id) => PAGE.test(id)));
        const lazy = new Set<string>();
        for (const id of modules) {
          const { importedIds = [], dynamicallyImportedIds = [] } = this.getModuleInfo(id) ?? {};
          const wanted = dynamicallyImportedIds.filter((target) => !LEFT_OUT.test(target));
          for (const target of wanted) lazy.add(target);
          for (const target of [...importedIds, ...wanted]) modules.add(target);
        }
        const parts = chunks.filter(({ moduleIds }) => moduleIds.some((id) => lazy.has(id)));
        const loaded = new Set(filesOf(reader, bundle));
        const files = new Set(parts.sort(byUrgency).flatMap((part) => filesOf(part, bundle)));
        const names = [...files].filter((file) => !loaded.has(file)).map((file) => path.posix.basename(file));
        this.emitFile({ type: 'asset', fileName: `${reader.fileName}.json`, source: JSON.stringify(names) });
      },
    },
  };
}

/** Screens come first, because most activities share them. Then come the systems, with the core course's small ones first. */
function byUrgency(one: Rolldown.OutputChunk, other: Rolldown.OutputChunk): number {
  const isSystem = ({ facadeModuleId }: Rolldown.OutputChunk): number =>
    Number(SYSTEM.test(facadeModuleId ?? ''));
  return isSystem(one) - isSystem(other) || one.code.length - other.code.length;
}
