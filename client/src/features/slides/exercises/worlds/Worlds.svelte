<script lang="ts">
  import { DEFAULT_VALUES, type Values } from '#shared/teaching/exercises/values.ts';
  import type { WorldsOutcome } from '#shared/teaching/exercises/worlds.ts';
  import Picture from '../../Picture.svelte';
  import Verdict from '../../Verdict.svelte';
  import { displayName } from '#shared/text/catalogue.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { t } from './messages.ts';

  /** Both worlds: side by side, or one above the other in a narrow box. */
  type Props = {
    readonly outcome: WorldsOutcome;
    readonly values: Values | undefined;
    /** Both are as low as they can be, so that they fit a phone together with their text. */
    readonly isCompact?: boolean;
  };
  const { outcome, values = DEFAULT_VALUES, isCompact = false }: Props = $props();

  const titles = $derived([t('firstWorld'), t('secondWorld', { value: displayName(values[1]) })]);
</script>

<div class={['worlds', { compact: isCompact }]}>
  {#each outcome.worlds as { scene, verdict }, i (`${outcome.choice} ${i}`)}
    <section aria-label={titles[i]}>
      <h3><LessonText text={titles[i] ?? ''} inline /></h3>
      <Picture {scene} prefersCompact={isCompact} />
      {#if verdict !== null}
        <p class={verdict}>
          <Verdict cell={{ mark: verdict === 'correct' ? 'ok' : 'fail', text: t(`verdict.${verdict}`) }} />
        </p>
      {/if}
    </section>
  {/each}
</div>

<style>
  .worlds {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 22em), 1fr));
    grid-auto-rows: minmax(var(--world-height, 0), 1fr);
    gap: 0.5em;
    min-height: 0;
  }
  section {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    padding: 0.4em;
    border: 1px solid var(--line);
    border-radius: 0.7em;
    background: var(--surface);
  }
  h3,
  p {
    justify-self: center;
    font-size: var(--type-m);
  }
  p {
    display: flex;
    justify-content: center;
    width: 100%;
    margin-top: 0.2em;
    padding: 0.1em;
    border-radius: 0.4em;
    background: var(--fail-tint);
  }
  .correct {
    background: var(--ok-tint);
  }
  .compact {
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: auto;
    align-content: start;
  }
  /* The verdict shares the title's line. */
  .compact section {
    grid-template: auto minmax(4em, auto) / minmax(0, 1fr) auto;
    gap: 0.15em 0.5em;
    align-items: center;
    padding: 0;
    border: 0;
    background: none;
  }
  .compact h3 {
    justify-self: start;
    font-size: 1em;
  }
  .compact h3 + :global(*) {
    grid-area: 2 / 1 / auto / -1;
  }
  .compact p {
    grid-area: 1 / 2;
    margin: 0;
    padding: 0 0.4em;
    font-size: 1em;
  }
</style>
