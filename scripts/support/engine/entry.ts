import type { Engine } from '#shared/engine/api.ts';
import { engine } from '#shared/engine/engine.ts';

/** Where the file of a released engine begins: it leaves the engine where whoever loads the file finds it. */
const found = globalThis as { quorumCallEngines?: Record<number, Engine> };
(found.quorumCallEngines ??= {})[engine.number] = engine;
