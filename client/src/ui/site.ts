const marks = globalThis.document?.documentElement.dataset;

/** The page belongs to an exported site: there is no server, so no live classes, recordings or API. */
export const isStaticSite = marks?.['staticSite'] !== undefined;

/** The page shows a class that runs in this tab. Nobody else can join it, so it has no address or private link. */
export const isSolo = marks?.['solo'] !== undefined;
