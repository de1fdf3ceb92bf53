import type { TunnelStatus } from '#shared/wire/tunnel.ts';
import type { Operator } from '#server/access/operator.ts';
import type { SignIn } from '#server/access/sign-in.ts';
import type { LessonLibrary } from '#server/classrooms/teaching/lesson-library.ts';
import { realClock, type Clock } from '#server/base/clock.ts';
import type { Config } from '#server/config.ts';
import type { CodeGuessLimiter } from '#server/access/code-guess-limiter.ts';
import type { JobPool } from '#server/jobs/pool.ts';
import { KeyedBuckets } from '#server/base/token-bucket.ts';
import type { Log } from '#server/monitoring/log.ts';
import type { SharedOwners } from '#server/owners/owners.ts';
import type { Registry } from '#server/registry/registry.ts';
import { HeaderCache } from './header-cache.ts';
import { LessonTitles } from './lesson-titles.ts';
import { RequestPacer } from './request-pacer.ts';
import type { Route } from './route.ts';
import { Stories } from './stories/stories.ts';
import { StoryJourneys } from './stories/story-journeys.ts';

/** What the monitoring routes report. */
export interface Monitor {
  health(): { readonly ok: boolean; readonly reason?: string };
  readiness(): { readonly ready: boolean };
  metrics(): Promise<string>;
}

export interface ApiDeps {
  readonly config: Config;
  readonly clock: Clock;
  readonly log: Log;
  readonly registry: Registry;
  readonly guard: CodeGuessLimiter;
  readonly signIn: SignIn;
  readonly operator: Operator;
  readonly library: LessonLibrary;
  readonly pool: JobPool;
  /** Null if this is the only server. */
  readonly owners: SharedOwners | null;
  /** Null where there is no process to monitor, as in a browser. */
  readonly monitor: Monitor | null;
  /** Null where the server cannot be shared over the internet. */
  readonly tunnel: { readonly status: TunnelStatus; start(): void; stop(): void } | null;
  /** Why no new classroom can be opened right now; null if one can. */
  readonly overload: () => string | null;
}

/** What route handlers work with: the server's parts, and the state that routes keep between requests. */
export interface ApiContext extends ApiDeps {
  readonly creations: KeyedBuckets;
  readonly headers: HeaderCache;
  readonly titles: LessonTitles;
  readonly stories: Stories;
  readonly journeys: StoryJourneys;
  readonly pacer: RequestPacer;
}

export type ApiRoute = Route<ApiContext>;

export function createContext(deps: ApiDeps): ApiContext {
  const { config, registry } = deps;
  return {
    ...deps,
    creations: new KeyedBuckets(config.CREATE_PER_HOUR / 3600, config.CREATE_PER_HOUR),
    headers: new HeaderCache(registry),
    titles: new LessonTitles(registry),
    stories: new Stories(deps),
    journeys: new StoryJourneys({ ...deps, store: registry.store }),
    // Turns of the event loop pass in real time, even if the classes use another clock.
    pacer: new RequestPacer(realClock),
  };
}
