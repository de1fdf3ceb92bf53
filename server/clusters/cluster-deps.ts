import type { Entry } from '../../shared/engine/command.ts';
import type { NodeId } from '../../shared/sim/operation.ts';
import type { ServerPayload } from '../../shared/wire/events.ts';
import type { Clock } from '../clock.ts';
import type { Log } from '../log.ts';
import type { Store } from '../stores/store.ts';
import type { Health } from './recording/health.ts';
import type { RecorderGauge } from './recording/recorder.ts';
import type { PersonId } from './seats/audience.ts';
import type { PresenceTimes } from './seats/presence.ts';

export type ClusterSettings = PresenceTimes & { readonly idleAfterMs: number };

/** Told what happens; the metrics listen. */
export interface ClusterGauge extends RecorderGauge {
  recorded(entries: number): void;
  disagreed(): void;
  resumed(how: 'tail' | 'snapshot'): void;
}

/** The world around a cluster. */
export interface ClusterDeps {
  readonly clock: Clock;
  readonly log: Log;
  readonly settings: ClusterSettings;
  readonly gauge: ClusterGauge;
  readonly store: Store;
}

/** The classroom that a cluster belongs to, as far as the cluster knows it. */
export interface ClusterHost {
  /** True while anybody is there, at whichever cluster: time goes on. */
  isAttended(): boolean;
  /** Real time that a student has for a decision by hand; null for no limit. */
  decisionLimitMs(): number | null;
  summaryOf(person: PersonId, node: NodeId): ServerPayload<'class'>;
  /** Entries have taken effect, and watchers have them. */
  applied(entries: readonly Entry[]): void;
  /** Its recording has its end, and watchers know it. */
  ended(): void;
  healthChanged(health: Health): void;
  /** Every 50 ms while time goes on. `now`: real milliseconds. */
  ticked(now: number): void;
}
