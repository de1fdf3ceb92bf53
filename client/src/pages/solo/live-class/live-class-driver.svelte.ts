import type { NodeId } from '../../../../../shared/sim/operation.ts';
import type { ClassKeys } from '../../../../../shared/wire/solo.ts';
import { connectConsole, type ConnectedConsole } from '../../console/state/connect.svelte.ts';
import type { ClusterConsole } from '../../console/state/cluster-console.svelte.ts';
import { cutPairs } from '../../console/groups/groups.ts';
import { guideStepOf, type Action, type GuideStep } from './guide.ts';

/** Identifies this page's requests to the console's state. */
const CONTROL = 'guide';

/** Does the teacher's part for somebody who plays the live class alone. */
export class LiveClassDriver {
  /** The latest action was refused, or got no answer. */
  hasFailed = $state(false);
  readonly #console: ConnectedConsole;
  #isBusy = $state(false);

  /** Null while the next round's cluster is on its way. */
  readonly cluster: ClusterConsole | null = $derived.by(() => {
    const { classroom, clusterConsole } = this.#console;
    return classroom.summary?.clusters[0]?.id === clusterConsole?.recording ? clusterConsole : null;
  });

  readonly node: NodeId | null = $derived(
    this.cluster?.live.people.find(({ presence }) => presence !== 'bot')?.node ?? null,
  );

  /** Null while the state is incomplete or about to change. */
  readonly step: GuideStep | null = $derived.by(() => {
    const { canvas, question } = this.#console.classroom;
    const { cluster, node } = this;
    if (cluster === null || canvas === null || node === null) return null;
    const { simulation, situation, catchingUp, now, entries } = cluster.live;
    // The simulation changes in place.
    void [now, entries];
    if (simulation === null || situation === null || catchingUp) return null;
    const hasPredicted =
      canvas.isPredictionShown && question?.is !== 'graded' && (question?.answered?.count ?? 0) > 0;
    return guideStepOf({ canvas, simulation, situation, node, hasPredicted });
  });

  constructor({ code, secret }: ClassKeys) {
    this.#console = connectConsole(code, () => secret);
  }

  get hasEnded(): boolean {
    return this.#console.classroom.summary?.ended === true;
  }

  /** Does the current step's action, once however often it is called. */
  async advance(): Promise<void> {
    const { cluster, step } = this;
    if (this.#isBusy || cluster === null || step?.action == null) return;
    this.#isBusy = true;
    this.hasFailed = !(await this.#perform(step.action, cluster));
    this.#isBusy = false;
  }

  /** Puts the player's name on their node, on the wall too. */
  async showName(node: NodeId, name: string): Promise<void> {
    await this.cluster?.commands.people(CONTROL, { kind: 'rename', node, name });
    await this.cluster?.commands.people(CONTROL, { kind: 'names', shown: true });
  }

  close(): void {
    this.#console.close();
  }

  async #perform(action: Action, { classroom, commands }: ClusterConsole): Promise<boolean> {
    const picture = classroom.canvas?.picture.number ?? 0;
    switch (action.kind) {
      case 'start':
        // Sentences about the pair would not agree with a name such as “You”, so they name nodes.
        for (const move of ['add-rival', 'hide-names', 'clear'] as const)
          if (!(await classroom.cues.canvas(move, picture))) return false;
        return true;
      case 'cut':
        return commands.send(CONTROL, ...cutPairs([['A', 'B']], false));
      case 'heal':
        return commands.send(CONTROL, { kind: 'heal', between: null });
      case 'round':
        return classroom.startSetup(action.setup);
      default:
        return classroom.cues.canvas(action.kind, picture);
    }
  }
}
