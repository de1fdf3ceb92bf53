<script lang="ts">
  import type { Snippet } from 'svelte';
  import NodePanel from '../../node/panel/NodePanel.svelte';
  import type { PhaseScreenProps } from '../screen.ts';
  import type { ToldStroke } from './own-strokes.ts';
  import { memoryOf } from './round-memory.ts';
  import { strokeTrafficOf } from './stroke-traffic.ts';
  import { workText } from './work-text.ts';

  /** The node panel in the canvas's terms. */
  type Props = Omit<PhaseScreenProps, 'inside'> & {
    readonly strokes: readonly ToldStroke[];
    /** The first line. */
    readonly children: Snippet;
    /** Takes the place of the node's work, when something else must be explained. */
    readonly note?: string;
  };
  const { student, nodeView, view, cells, strokes, children, note = '' }: Props = $props();

  const { painter } = $derived(view);
  const { work } = $derived(nodeView);
  const traffic = $derived(
    note === '' ? strokeTrafficOf(nodeView, { strokes, painter, group: student.group ?? '' }) : null,
  );
  const text = $derived(
    note || workText(work, cells, painter, memoryOf(student, nodeView).votedFor === work.leader?.id),
  );
</script>

<NodePanel {nodeView} {traffic} {text} {children} />
