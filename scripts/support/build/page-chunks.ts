import path from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';
import { planChunks, type ModuleGraph, type Parts } from './chunk-plan.ts';
import { SYSTEM_COPY } from './system-copies.ts';

const ROOT = normalizePath(path.join(import.meta.dirname, '../../..'));

const SHELL = /\/entries\/main\.ts$/;
const SOLO = /\/entries\/solo\.ts$/;
const PANE = /\/entries\/pane\.ts$/;
const HOME = /\/pages\/home\/(Home|Demo)\.svelte$/;
const WALL = /\/pages\/wall\/WallScreen\.svelte$/;
const LOBBY = /\/wall\/joining\/LobbyCluster\.svelte$/;
/** What a page loads to run one node. Naming it keeps its imports out of the simulator's file. */
const ONE_NODE = [
  SYSTEM_COPY,
  /\/shared\/(workloads\/(index|driver)|systems\/stores\/stores|describe\/messages\/index)\.ts$/,
];

/**
 * What each page needs for its usual work, given by its entry and the modules that it loads lazily. Everything that those import
 * follows from the import graph. Rare and large things, such as the challenge's editor, are left to the bundler.
 */
const PAGES = {
  home: [SHELL, HOME],
  lessons: [SHELL, /\/pages\/home\/LessonsPage\.svelte$/, /\/lesson-picker\/catalogue\.ts$/],
  // The lobby draws its cluster with the cards' parts, and every round needs the rest.
  lobby: [SHELL, WALL, LOBBY],
  wall: [SHELL, WALL, LOBBY, /\/cluster\/ClusterView\.svelte$/],
  'wall-canvas': [SHELL, WALL, /\/wall\/modes\/canvas\.ts$/],
  'wall-modes': [SHELL, WALL, /\/wall\/(modes\/(?!challenge|case|repeat)|ending\/Ending\.svelte$)/],
  // The console shows the wall. It opens on the canvas, and loads the other boards' pictures and notes when it needs them.
  console: [
    SHELL,
    /\/pages\/console\/(Console\.svelte$|activities\/(?!challenge)[\w-]+\/activity\.ts$)/,
    /\/wall\/modes\/canvas\.ts$/,
    /\/teaching-notes\/canvas\/moment\.ts$/,
    LOBBY,
  ],
  alone: [SOLO, /\/live-class\/LiveClass\.svelte$/],
  homework: [SOLO, /\/homework\/Overview\.svelte$/, /\/solo\/player\/Player\.svelte$/, ...ONE_NODE],
  phone: [PANE, /\/pages\/student\/modes\/(?!challenge|case|repeat)/],
  footage: [
    SHELL,
    /\/pages\/replay\/(Replay\.svelte|run\/open\.ts|screens\/RunScreen\.svelte|tools\/parts\.ts)$/,
  ],
  // These do without the simulator.
  story: [SHELL, /\/pages\/replay\/Replay\.svelte$/],
  light: [SHELL, /\/pages\/(check\/Check|revision\/Revision)\.svelte$/],
  // Practice shares its frame and lists with the course's pages. It does without a phone's code, which keeps that out of
  // the files that solo.html names: a browser requests only six at once.
  practice: [
    SOLO,
    /\/solo\/(practice\/(Practice|AssignedSkill)|homework\/Overview|learning\/CoursePage)\.svelte$/,
  ],
} satisfies Parts;

/** What one request less is worth, in characters of source. That is about 38 kB once minified and compressed. */
const MAX_WASTE = 240_000;

/** Entries start a page when they run, and the revision sheet's `@page` rule would change how every page prints. */
const KEPT_APART = /\/entries\/(main|solo|pane)\.ts$|\/Revision\.svelte\b/;
const STYLES = /\.css$/;

/** Groups the modules of the pages into a few files each, and their styles into one. */
export function pageChunks(): Plugin {
  let chunks = new Map<string, string>();
  return {
    name: 'page-chunks',
    apply: 'build',
    buildEnd(error) {
      if (error !== undefined) return;
      chunks = planChunks(moduleGraph(this), PAGES, MAX_WASTE);
      for (const id of chunks.keys()) {
        if (KEPT_APART.test(id) || SYSTEM_COPY.test(id)) chunks.delete(id);
        else if (STYLES.test(id)) chunks.set(id, 'styles');
      }
    },
    outputOptions: (options) => ({
      ...options,
      codeSplitting: {
        // The plan already covers every import of a module that it places.
        includeDependenciesRecursively: false,
        groups: [{ debugName: 'pages', name: (id) => chunks.get(id) ?? null }],
      },
    }),
  };
}

function moduleGraph(context: Rolldown.PluginContext): ModuleGraph {
  return new Map(
    [...context.getModuleIds()].map((id) => {
      const info = context.getModuleInfo(id);
      // Generated imports have absolute paths, and the plan must not depend on the checkout's folder.
      const size = info?.code?.replaceAll(ROOT, '').length ?? 0;
      return [id, { imports: info?.importedIds ?? [], size }];
    }),
  );
}
