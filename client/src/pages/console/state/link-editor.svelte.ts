import { untrack } from 'svelte';
import type { ClusterCommand } from '#shared/sim/command.ts';
import type { LinkControls, LinkTool } from '../../../diagrams/map/controls.ts';
import { linkCommands } from '../../../diagrams/map/link-commands.ts';
import type { MapLink } from '../../../diagrams/map/model.ts';
import type { LiveCluster } from '../../../live/live-cluster.svelte.ts';
import type { Commands } from './commands.svelte.ts';

/** The key under which the console shows why a tap on a link failed. */
export const LINK_CONTROL = 'map';

type EditedCluster = {
  readonly live: LiveCluster;
  readonly commands: Commands;
  perform(control: string, command: ClusterCommand): Promise<boolean>;
};

/** Turns taps on a map's links into commands. */
export class LinkEditor {
  tool: LinkTool = $state('cut');
  #linksInPicture = $state(0);
  readonly #console: EditedCluster;

  constructor(clusterConsole: EditedCluster) {
    this.#console = clusterConsole;
  }

  /** Undefined while the class looks at a past moment, whose links cannot be changed. */
  get controls(): LinkControls | undefined {
    if (this.#console.live.pastView !== null) return undefined;
    return { tool: this.tool, ontap: (link, tool) => this.tap(link, tool) };
  }

  /** Otherwise the side column offers the links on a small map. */
  get isInPicture(): boolean {
    return this.#linksInPicture > 0;
  }

  /** Notes that the picture has a link's control, until the returned function is called. */
  countInPicture(): () => void {
    this.#linksInPicture++;
    return () => void untrack(() => this.#linksInPicture--);
  }

  /** Resolves to whether the class accepted it. If not, the console says why. */
  async tap(link: MapLink, tool: LinkTool): Promise<boolean> {
    const { simulation } = this.#console.live;
    if (simulation === null) return false;
    const commands = linkCommands(link, tool, simulation.world);
    const [only, ...others] = commands;
    return only !== undefined && others.length === 0
      ? this.#console.perform(LINK_CONTROL, only)
      : this.#console.commands.send(LINK_CONTROL, ...commands);
  }
}
