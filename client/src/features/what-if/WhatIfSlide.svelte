<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { ClusterCommand } from '#shared/sim/command.ts';
  import type { LiveCluster } from '../../live/live-cluster.svelte.ts';
  import Frame from '../slides/Frame.svelte';
  import type { JoinDetails } from '../slides/join-details.ts';
  import { WhatIf } from './what-if.svelte.ts';
  import WhatIfPicture from './WhatIfPicture.svelte';
  import { whatIfWords as words } from './words.ts';

  /** The wall while the teacher tries faults on a copy of the lesson's cluster. */
  type Props = Pick<ComponentProps<typeof WhatIfPicture>, 'overlay'> & {
    readonly live: LiveCluster;
    readonly steps: readonly ClusterCommand[];
    readonly title: string;
    readonly join: JoinDetails;
  };
  const { live, steps, title, join, overlay }: Props = $props();

  const whatIf = new WhatIf(
    () => live,
    () => steps,
  );
</script>

<Frame where={[title]} headline={{ text: words.title, detail: words.onCopy }} {join}
  ><WhatIfPicture run={whatIf.run} {overlay} /></Frame
>
