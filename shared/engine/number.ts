/**
 * The number of the engine in this source: kernel, systems, clients and workloads, and all else that decides a run. It
 * stands in the header of every recording. Raised once a released engine is to run differently.
 */
export const ENGINE_NUMBER: number = 7;
