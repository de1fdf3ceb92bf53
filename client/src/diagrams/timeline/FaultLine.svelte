<script lang="ts">
  import type { Band } from '#shared/scene/timeline/model.ts';

  /** How long a fault or a lease lasts. It fills its parent, which is 0.7em thick. */
  const { band, isUpright = false }: { readonly band: Band; readonly isUpright?: boolean } = $props();

  const id = $props.id();
</script>

<div class={['fault', band.kind, { upright: isUpright, planned: band.isPlanned }]}>
  {#if band.kind === 'partition'}
    <svg>
      <pattern
        {id}
        width="1.2em"
        height="0.7em"
        viewBox="0 0 12 7"
        patternUnits="userSpaceOnUse"
        patternTransform={isUpright ? 'matrix(0 1 1 0 0 0)' : null}
      >
        <path d="M-3 6L3 1l6 5 6-5" />
      </pattern>
      <rect width="100%" height="100%" fill="url(#{id})" />
    </svg>
  {/if}
</div>

<style>
  .fault,
  svg {
    position: absolute;
    inset: 0;
  }
  svg {
    width: 100%;
    height: 100%;
  }
  path {
    fill: none;
    stroke: var(--edge);
    stroke-linejoin: round;
    stroke-width: 1.7;
  }
  .planned {
    opacity: 0.5;
  }
  .slow {
    inset: 0.25em 0;
    border-top: 0.2em dotted var(--edge);
  }
  .slow.upright {
    inset: 0 0.25em;
    border-top: 0;
    border-left: 0.2em dotted var(--edge);
  }
  .lease {
    inset: 0.2em;
    border-radius: 0.15em;
    background: var(--edge);
  }
  .crash,
  .freeze {
    border: 0.06em solid var(--edge);
    border-radius: 0.2em;
    background: repeating-linear-gradient(135deg, var(--edge) 0 0.08em, var(--tint) 0 0.35em);
  }
</style>
