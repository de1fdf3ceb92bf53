<script lang="ts">
  import type { Choice, Feature } from '#shared/boards/shop/design.ts';
  import { t } from './messages.ts';
  import ShopIcon from './ShopIcon.svelte';

  type Props = {
    readonly feature: Feature;
    readonly choice?: Choice | undefined;
    /** Takes the place of the feature's name. */
    readonly text?: string;
    readonly hasIcon?: boolean;
  };
  const { feature, choice, text, hasIcon = true }: Props = $props();
</script>

<span class="title">
  {#if hasIcon}<ShopIcon shape={feature} />{/if}
  <b>{text ?? t(`feature.${feature}`)}</b>
  {#if choice !== undefined}<b class={['choice', choice]} translate="no">{choice.toUpperCase()}</b>{/if}
</span>

<style>
  .title {
    display: flex;
    gap: 0.35em;
    align-items: center;
  }
  .choice {
    flex: none;
    padding: 0 0.4em;
    border: 0.1em solid var(--accent);
    border-radius: 0.35em;
    color: var(--accent);
    font-size: var(--type-s);
    line-height: 1.2;
  }
  .cp {
    background: var(--accent);
    color: var(--on-ink);
  }
</style>
