<script lang="ts">
  import type { SceneLink } from '../../../../../shared/scene/model.ts';

  /** The network between two neighbouring groups. */
  const { link, isNarrow }: { readonly link: SceneLink; readonly isNarrow: boolean } = $props();
</script>

<div class="gap" class:cut={link.cut !== 'none'} class:slow={link.isSlow} class:planned={link.isPlanned}>
  {#if link.cut === 'both'}
    <svg class="crack" viewBox="0 0 20 100" preserveAspectRatio="none">
      <path d="M13 1L4 21L16 41L4 61L16 81L8 99" />
    </svg>
  {:else if link.cut === 'none'}
    <svg class="wire" viewBox="0 0 60 24">
      <path
        d={link.isSlow ? 'M2 12q7-14 14 0t14 0t14 0t14 0' : 'M3 12H57M11 4L3 12L11 20M49 4L57 12L49 20'}
      />
    </svg>
  {:else}
    <svg class="wire" class:mirrored={link.cut === 'backward'} viewBox="0 0 60 60">
      <path d="M3 14H30M36 4L56 24M56 4L36 24M21 6L30 14L21 22" />
      <path class="open" d="M57 46H3M12 38L3 46L12 54" />
    </svg>
  {/if}
  <!-- A crack needs no caption. -->
  {#if link.label !== null && !(isNarrow && link.cut !== 'none')}<span class:upright={isNarrow}
      >{link.label}</span
    >{/if}
</div>

<style>
  .gap {
    display: flex;
    flex-direction: column;
    gap: 0.15em;
    align-items: center;
    justify-content: center;
    height: 100%;
    padding: 0 0.2em;
    color: var(--ink-faint);
    font-weight: 700;
  }
  .cut {
    color: var(--fail);
  }
  .slow {
    color: var(--info);
  }
  svg {
    overflow: visible;
    fill: none;
    stroke: currentColor;
    stroke-linecap: round;
    stroke-linejoin: round;
    animation: appear var(--move) ease-out;
  }
  .crack {
    flex: 1 1 0;
    width: 1.3em;
    min-height: 2em;
    stroke-width: 0.28em;
  }
  .crack path {
    vector-effect: non-scaling-stroke;
  }
  .planned .crack {
    stroke-dasharray: 0.3em 0.45em;
  }
  .wire {
    width: min(3.2em, var(--gap) - 0.4em);
    stroke-width: 4;
  }
  .planned .wire {
    stroke-dasharray: 5 6;
  }
  .upright {
    writing-mode: vertical-rl;
  }
  .mirrored {
    transform: scaleX(-1);
  }
  .open {
    stroke: var(--ink-faint);
    stroke-dasharray: none;
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
