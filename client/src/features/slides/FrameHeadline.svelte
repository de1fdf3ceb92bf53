<script lang="ts" module>
  /** A plain sentence, then the standard term if there is one, then the reason. */
  export type FrameHeadlineText = {
    readonly text: string;
    /** The colour of the term. */
    readonly tone?: 'ok' | 'info' | 'fail';
    readonly term?: string;
    readonly detail?: string;
  };
</script>

<script lang="ts">
  import Fitted from './Fitted.svelte';

  /** The frame's headline and its sentence, as two cells of the frame's header. */
  const { headline }: { readonly headline: FrameHeadlineText } = $props();

  const { text, tone = 'info', term, detail = '' } = $derived(headline);
</script>

<div class="headline"><Fitted><h1 dir="auto">{text}</h1></Fitted></div>
<div class="sentence">
  <Fitted maxHeight="calc(2.05em / var(--fit, 1))">
    <p>
      {#if term !== undefined}<b class={tone}>{term}</b>{/if}
      {detail}
    </p>
  </Fitted>
</div>

<style>
  div {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .headline {
    grid-area: 2 / 1;
  }
  .sentence {
    grid-area: 3 / 1 / auto / -1;
    min-height: 1.25em;
  }
  h1 {
    align-self: center;
    font-size: 1.92em;
    font-variant-numeric: tabular-nums;
    font-weight: 780;
    letter-spacing: -0.025em;
    line-height: 1.2;
  }
  p {
    align-self: center;
    color: var(--ink-soft);
    font-weight: 500;
    line-height: 1.15;
  }
  b {
    margin-inline-end: 0.15em;
    color: var(--accent);
    font-weight: 780;
  }
  .ok {
    color: var(--ok);
  }
  .fail {
    color: var(--fail);
  }
</style>
