<script lang="ts">
  import type { QuestionView } from '#client/src/text/questions.ts';
  import type { JoinDetails } from '../../frame/join-details.ts';
  import PollView from '../../slides/PollView.svelte';

  /** A question of the teacher's own, beside the page of their PDF that it is about. */
  type Props = {
    readonly poll: QuestionView;
    readonly join: JoinDetails;
    /** Null for an earlier question that kept no slide, or whose PDF is gone. */
    readonly image: string | null;
    readonly label: string;
  };
  const { poll, join, image, label }: Props = $props();
</script>

{#snippet picture()}
  <div><img src={image} alt={label} data-pdf-page /></div>
{/snippet}

<PollView {poll} {join} isPage {...image !== null && { picture }} />

<style>
  div {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    place-items: center;
  }
  img {
    max-width: 100%;
    max-height: 100%;
    border-radius: var(--radius-s);
    outline: 1px solid var(--line);
  }
</style>
