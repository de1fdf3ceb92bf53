<script lang="ts">
  import { clusterWords as words } from './words.ts';
  import type { MessageStyle } from './message-style.ts';

  /** The meaning of the moving signs. The same forms that `paint` draws, for reading. */
  type Props = {
    /** In lines of its own text size rather than the wall's. */
    readonly small?: boolean;
  };
  let { small = false }: Props = $props();

  const SIGNS: readonly (readonly [look: Exclude<MessageStyle, 'reset'> | 'lost', d: string, ink: string])[] =
    [
      ['beat', 'M-5 0A5 5 0 1 0 5 0A5 5 0 1 0 -5 0', 'ink-faint'],
      ['vote', 'M0 -10L9.2 6.4H-9.2Z', 'accent'],
      ['data', 'M-7.6 -7.6H7.6V7.6H-7.6Z', 'ink'],
      ['answer', 'M-8 0A8 8 0 1 0 8 0A8 8 0 1 0 -8 0', 'ok'],
      ['client', 'M0 -10.8L8.8 0L0 10.8L-8.8 0Z', 'info'],
      ['lost', 'M-8 -8L8 8M8 -8L-8 8', 'fail'],
    ];
</script>

<ul class={{ small }} aria-label={words.legend}>
  {#each SIGNS as [style, d, ink] (style)}
    <li>
      <svg viewBox="-12 -12 24 24" class={[ink, { line: style === 'lost' }]} aria-hidden="true"
        ><path {d} /></svg
      >
      {style === 'lost' ? words.lost : words.styles[style]}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: flex;
    justify-content: center;
    gap: 0 1.6em;
    font-size: var(--wall-small, 20px);
    line-height: 1.3;
    color: var(--ink);
    white-space: nowrap;
  }
  .small {
    flex-wrap: wrap;
    justify-content: flex-start;
    font-size: var(--text-xs);
  }
  li {
    display: flex;
    align-items: center;
    gap: 0.35em;
  }
  svg {
    width: 1em;
    height: 1em;
    flex: none;
  }
  path {
    fill: currentcolor;
  }
  .ink-faint {
    color: var(--ink-faint);
  }
  .accent {
    color: var(--accent);
  }
  .ink {
    color: var(--ink);
  }
  .ok {
    color: var(--ok);
  }
  .info {
    color: var(--info);
  }
  .fail {
    color: var(--fail);
  }
  .line path {
    fill: none;
    stroke: currentcolor;
    stroke-width: 5;
  }
</style>
