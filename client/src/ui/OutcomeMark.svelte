<script lang="ts">
  import type { OutcomeClass } from '#shared/describe/outcome.ts';

  /**
   * How an operation stands, as a shape of its own for each class: circle, octagon, diamond, broken ring; and an empty
   * circle, struck out, for a write that was answered with ok and is lost. `size`: pixels, or any length of CSS.
   */
  type Props = {
    readonly outcome: OutcomeClass | 'lost';
    readonly size?: number | string;
  };
  let { outcome, size = 22 }: Props = $props();
</script>

<svg viewBox="0 0 24 24" width={size} height={size} class={outcome} aria-hidden="true">
  {#if outcome === 'ok'}
    <circle class="fill" cx="12" cy="12" r="10.5" />
    <path class="sign" d="m7 12.5 3.4 3.4L17 8.8" />
  {:else if outcome === 'fail'}
    <path class="fill" d="M7.7 1.6h8.6l6.1 6.1v8.6l-6.1 6.1H7.7l-6.1-6.1V7.7z" />
    <path class="sign" d="m8.3 8.3 7.4 7.4m0-7.4-7.4 7.4" />
  {:else if outcome === 'info'}
    <path class="fill" d="M12 .8 23.2 12 12 23.2.8 12z" />
    <!-- Not a question mark: in a diamond it is the sign for a character that could not be shown. -->
    <path class="sign" d="M6.8 13.2c1.8-3.4 3.7-2.6 5.2-1.2s3.4 2.2 5.2-1.2" />
  {:else if outcome === 'lost'}
    <path class="hand" d="M2.6 12a9.4 9.4 0 1 0 18.8 0a9.4 9.4 0 1 0-18.8 0M5.4 18.6 18.6 5.4" />
  {:else}
    <circle class="ring" cx="12" cy="12" r="9.5" />
    <path class="hand" d="M12 7v5l3 2" />
  {/if}
</svg>

<style>
  svg {
    flex: none;
  }
  .ok {
    color: var(--ok);
  }
  .fail,
  .lost {
    color: var(--fail);
  }
  .info {
    color: var(--info);
  }
  .open {
    color: var(--pending);
  }
  .fill {
    fill: currentColor;
  }
  .sign {
    fill: none;
    stroke: var(--surface);
    stroke-width: 2.4;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .ring {
    fill: none;
    stroke: currentColor;
    stroke-width: 2.4;
    stroke-dasharray: 5.5 3;
    transform-origin: 12px 12px;
    animation: turn 6s linear infinite;
  }
  .hand {
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
    stroke-linecap: round;
  }
  @keyframes turn {
    to {
      transform: rotate(1turn);
    }
  }
</style>
