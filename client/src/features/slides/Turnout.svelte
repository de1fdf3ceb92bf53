<script lang="ts">
  import { t } from './messages.ts';

  /** How many have voted so far, as a bar and in words. */
  const { count, of }: { readonly count: number; readonly of: number } = $props();
</script>

<div class="turnout">
  <span aria-hidden="true"><i style:width="{(100 * count) / Math.max(1, of)}%"></i></span>
  <p class="tabular">{t('answered', { count, of })}</p>
</div>

<style>
  .turnout {
    display: flex;
    align-items: center;
    gap: 0.6em;
  }
  span {
    flex: 1;
    overflow: hidden;
    border-radius: var(--radius-pill);
    background: var(--line);
  }
  i {
    display: block;
    border-top: 0.7em solid var(--accent);
    transition: width var(--gentle);
  }
  p {
    color: var(--ink);
    font-weight: 750;
  }
</style>
