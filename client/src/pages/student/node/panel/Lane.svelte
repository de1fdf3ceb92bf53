<script lang="ts">
  import type { Transfer } from './traffic.ts';

  /** One direction between this node and the others: an arrow, what travels on it, and that in words. */
  type Props = { readonly direction: 'out' | 'in'; readonly transfer: Transfer | null };
  const { direction, transfer }: Props = $props();
</script>

<div class={['lane', direction, transfer?.kind ?? 'quiet']}>
  <span class="label truncate text-strong">
    {#if transfer?.literal !== undefined}<bdi>{transfer.literal}</bdi>{/if}
    {transfer?.text}
  </span>
  <span class="arrow">
    {#if transfer !== null}
      {#key transfer.id}
        <span class="carrier"><i></i></span>
      {/key}
    {/if}
  </span>
</div>

<style>
  .lane {
    display: flex;
    flex: 1;
    flex-direction: column;
    justify-content: flex-end;
    gap: 4px;
    padding-bottom: 6px;
    color: var(--ink-soft);
  }
  .in {
    flex-direction: column-reverse;
    padding: 6px 0 0;
  }
  .label {
    height: 1.15em;
    font-size: var(--type-xs);
    line-height: 1.15;
    text-align: center;
  }
  .arrow {
    position: relative;
    border-top: 2px solid;
  }
  .in .arrow {
    transform: scaleX(-1);
  }
  .arrow::after {
    content: '';
    position: absolute;
    top: -5px;
    right: -2px;
    border: 4px solid transparent;
    border-right: 0;
    border-left: 8px solid;
  }
  .quiet {
    color: var(--line);
  }
  .waiting {
    color: var(--fail);
  }
  .waiting .arrow {
    border-top-style: dashed;
  }
  /* As wide as the way, so that one transform moves it from end to end. */
  .carrier {
    position: absolute;
    top: -11px;
    left: 0;
    display: flex;
    align-items: center;
    width: calc(100% - 28px);
    height: 20px;
    transform: translateX(100%);
    animation: travel 700ms ease-in-out backwards;
  }
  /* An answer sets off when the request has arrived. */
  .reply .carrier {
    animation-delay: 500ms;
  }
  .waiting .carrier {
    transform: none;
    animation: none;
  }
  i {
    width: 8px;
    height: 8px;
    margin: 0 6px;
    border-radius: 50%;
    background: currentColor;
  }
  @keyframes travel {
    from {
      opacity: 0;
      transform: none;
    }
    15% {
      opacity: 1;
    }
  }
  @media (prefers-reduced-motion: reduce) {
    .carrier {
      animation: none;
    }
  }
</style>
