import type { ClusterCommand } from '#shared/sim/command.ts';
import type { LinkControls, LinkTool } from '#client/src/diagrams/map/controls.ts';
import { linkCommands } from '#client/src/diagrams/map/link-commands.ts';
import type { MapLink } from '#client/src/diagrams/map/model.ts';
import type { LiveCluster } from '#client/src/live/live-cluster.svelte.ts';
import type { Commands } from './commands.svelte.ts';

/** The key under which the console shows why a tap on a link failed. */
export const LINK_CONTROL = 'map';

type EditedCluster = {
  readonly classroom: { showsControlGroup(group: 'faults'): boolean };
  readonly live: LiveCluster;
  readonly commands: Commands;
  perform(control: string, command: ClusterCommand): Promise<boolean>;
};

/** Turns taps on a map's links into commands. */
export class LinkEditor {
  tool: LinkTool = $state('cut');
  readonly #console: EditedCluster;

  constructor(clusterConsole: EditedCluster) {
    this.#console = clusterConsole;
  }

  /** The tools are among “All controls”, and one that is out of sight must not apply. */
  get activeTool(): LinkTool {
    return this.#console.classroom.showsControlGroup('faults') ? this.tool : 'cut';
  }

  /** Undefined while the class looks at a past moment, whose links cannot be changed. */
  get controls(): LinkControls | undefined {
    if (this.#console.live.pastView !== null) return undefined;
    return { tool: this.activeTool, ontap: (link, tool) => this.tap(link, tool) };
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
